package dev.skew.world.network;

/**
 * The result of transmitting a group of packets; one instance is reused, so read it immediately.
 */
final class TransmissionResult {

  private long arrivalNanos;
  private int arrived;
  private boolean hasGap;

  /** Sends packets over a link and records the result. */
  void transmit(Link link, Lane lane, long now, int bytes, int packets) {
    arrivalNanos = -1;
    arrived = 0;
    boolean lastArrived = false;
    int packetBytes = packets == 1 ? bytes : Math.min(bytes, TcpFlow.MAX_SEGMENT_BYTES);
    for (int i = 0; i < packets; i++) {
      long atNanos = link.transmit(now, packetBytes, lane);
      lastArrived = atNanos >= 0 && !link.isCorrupted();
      if (lastArrived) {
        arrived++;
        arrivalNanos = Math.max(arrivalNanos, atNanos);
      } else if (atNanos >= 0) {
        link.errors().corruptedReceived++;
      }
      if (link.hasDuplicate()) {
        link.errors().duplicatesReceived++;
      }
    }
    hasGap = lastArrived && arrived < packets;
  }

  /** The arrival time of the last delivered packet; -1 if none arrives. */
  long arrivalNanos() {
    return arrivalNanos;
  }

  /** The number of packets that arrive. */
  int arrived() {
    return arrived;
  }

  /** Whether the last packet arrives but an earlier one does not. */
  boolean hasGap() {
    return hasGap;
  }
}
