package dev.skew.world.network;

/**
 * The RTT sample of one acknowledgment, as in {@code tcp_ack_update_rtt}: the age of the oldest
 * packet that it newly acknowledges in order. A lost acknowledgment inflates the next sample, so
 * loss alone raises the timeout.
 *
 * <p>If one of the packets was retransmitted, the sample is ambiguous (Karn's rule); it then uses
 * the oldest packet that arrived out of order, or else the echoed timestamp.
 */
final class RttSample {

  static final long NONE = -1;

  private long inOrderNanos;
  private long outOfOrderNanos;
  private boolean ambiguous;
  private boolean advanced;

  void begin() {
    inOrderNanos = NONE;
    outOfOrderNanos = NONE;
    ambiguous = false;
    advanced = false;
  }

  /**
   * Records that the receiver has a segment, whether newly acknowledged or not.
   *
   * @param inOrder whether it also has all earlier ones
   */
  void onArrived(Segment segment, boolean inOrder, long now) {
    advanced |= inOrder;
    ambiguous |= inOrder && segment.retransmitted;
    if (segment.acked || segment.retransmitted) {
      return;
    }
    long age = now - segment.sentNanos;
    if (inOrder && inOrderNanos == NONE) {
      inOrderNanos = age;
    } else if (!inOrder && outOfOrderNanos == NONE) {
      outOfOrderNanos = age;
    }
  }

  /**
   * Returns the sample, or {@link #NONE}.
   *
   * @param echoNanos the age of the transmission that caused the acknowledgment
   */
  long nanos(long echoNanos) {
    if (inOrderNanos != NONE && !ambiguous) {
      return inOrderNanos;
    }
    return outOfOrderNanos != NONE || !advanced ? outOfOrderNanos : echoNanos;
  }
}
