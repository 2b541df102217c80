package dev.skew.world.network;

import static dev.skew.kernel.Checks.check;

import org.jspecify.annotations.Nullable;

/**
 * A ring of the segments that are not yet cumulatively acknowledged. It starts with one segment and
 * no array, because most connections of a large cluster never need more.
 */
class SegmentRing extends RttEstimator {

  private final Segment single = new Segment();
  private Segment @Nullable [] segments;
  private long first;
  private long next;

  SegmentRing(long handshakeNanos) {
    super(handshakeNanos);
  }

  /** The oldest unacknowledged sequence number: TCP's SND.UNA. */
  long first() {
    return first;
  }

  /** The next sequence number to be sent: TCP's SND.NXT. */
  long next() {
    return next;
  }

  boolean isEmpty() {
    return first == next;
  }

  Segment at(long sequence) {
    Segment[] array = segments;
    return array == null ? single : array[(int) sequence & (array.length - 1)];
  }

  /** The packets sent and not cumulatively acknowledged. */
  int countPacketsOut() {
    int packets = 0;
    for (long i = first; i < next; i++) {
      packets += at(i).packets;
    }
    return packets;
  }

  /** The bytes sent and not cumulatively acknowledged. */
  int countBytesOut() {
    int bytes = 0;
    for (long i = first; i < next; i++) {
      bytes += at(i).bytes;
    }
    return bytes;
  }

  /** The packets that are neither acknowledged nor marked as lost. */
  int countPacketsInFlight() {
    int packets = 0;
    for (long i = first; i < next; i++) {
      Segment segment = at(i);
      if (!segment.acked && !segment.lost) {
        packets += segment.packets;
      }
    }
    return packets;
  }

  /** Appends a blank segment, numbered with the previous {@link #next}. */
  Segment push() {
    if (next - first == capacity()) {
      grow();
    }
    Segment segment = at(next++);
    segment.reset();
    return segment;
  }

  void removeFirst() {
    check(first < next, "no segment to remove at %d", first);
    at(first).message = null;
    first++;
  }

  private int capacity() {
    return segments == null ? 1 : segments.length;
  }

  private void grow() {
    Segment[] larger = newSegments(capacity() * 2);
    for (long i = first; i < next; i++) {
      larger[(int) i & (larger.length - 1)] = at(i);
    }
    segments = larger;
  }

  private static Segment[] newSegments(int size) {
    Segment[] fresh = new Segment[size];
    for (int i = 0; i < size; i++) {
      fresh[i] = new Segment();
    }
    return fresh;
  }
}
