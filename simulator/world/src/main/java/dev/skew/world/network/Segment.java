package dev.skew.world.network;

import dev.skew.world.network.NetworkEvent.MessageDelivered;
import org.jspecify.annotations.Nullable;

/**
 * The unit of sending, acknowledgment and loss: a message, or the part of a large one that fit the
 * window. Its {@link SegmentRing} reuses it.
 */
final class Segment {

  /** The content of a segment. */
  enum Kind {
    DATA,
    KEEP_ALIVE,
    /** The sender closed its side; nothing follows. */
    FIN
  }

  Kind kind = Kind.DATA;

  /**
   * The message that this segment completes. Null for a partial or control segment, and while
   * {@link #scheduled}, when the event holds it, so that the garbage collector need not scan idle
   * connections.
   */
  @Nullable MessageDelivered message;

  int bytes;

  /** Its number of packets; 0 if it shares the previous segment's packet. */
  int packets;

  /** When it was last sent. */
  long sentNanos;

  boolean retransmitted;

  /** The sender knows that it arrived. */
  boolean acked;

  /** The sender considers it lost and has not yet retransmitted it. */
  boolean lost;

  /** Packets that the receiver lacks. */
  int missingPackets;

  /** When the receiver had all of it, or -1; may be in the future on the fast path. */
  long receivedNanos;

  /** The send time of a transmission that arrived with a gap; -1 for none. */
  long gapSentNanos;

  /** When its acknowledgment arrives, on the fast path. */
  long ackNanos;

  /** Whether its delivery is scheduled as an event, under {@code handle}. */
  boolean scheduled;

  long handle;

  void reset() {
    kind = Kind.DATA;
    message = null;
    retransmitted = false;
    acked = false;
    lost = false;
    receivedNanos = -1;
    gapSentNanos = -1;
    ackNanos = -1;
    scheduled = false;
  }

  boolean isReceivedBy(long nanos) {
    return receivedNanos >= 0 && receivedNanos <= nanos;
  }
}
