package dev.skew.world.network;

/**
 * RACK (RFC 8985, {@code tcp_recovery.c}): a segment sent before a delivered one is lost after a
 * round trip plus the reordering window.
 */
final class Rack {

  private static final long NONE = -1;
  private static final int MAX_STEPS = 255;

  private final SegmentRing ring;
  private final RttEstimator roundTrip;

  // The most recently sent transmission that is known to be delivered.
  private long sentNanos = NONE;
  private long sequence;
  private long roundTripNanos;

  private boolean reorderingSeen;
  private int reorderingSteps = 1;
  private long highestArrived = NONE;
  private long waitNanos;

  Rack(SegmentRing ring, RttEstimator roundTrip) {
    this.ring = ring;
    this.roundTrip = roundTrip;
  }

  void begin() {
    sentNanos = NONE;
    roundTripNanos = roundTrip.smoothedNanos();
    highestArrived = NONE;
  }

  /** The send time of that transmission, or -1. */
  long sentNanos() {
    return sentNanos;
  }

  /** Records that a segment was delivered. */
  void onArrived(Segment segment, long number, long now) {
    reorderingSeen |= !segment.retransmitted && number < highestArrived;
    highestArrived = Math.max(highestArrived, number);
    long elapsedNanos = now - segment.sentNanos;
    if (segment.retransmitted && elapsedNanos < roundTrip.minNanos()) {
      return; // too fast to acknowledge the retransmission
    }
    roundTripNanos = elapsedNanos;
    if (isSentAfter(segment.sentNanos, number, sentNanos, sequence)) {
      sentNanos = segment.sentNanos;
      sequence = number;
    }
  }

  /**
   * A DSACK revealed a spurious retransmission. Widens the reordering window, but only if
   * reordering was seen ({@code tcp_dsack_seen}); otherwise the cause is a lost acknowledgment.
   */
  void onSpuriousRetransmission() {
    if (reorderingSeen) {
      reorderingSteps = Math.min(reorderingSteps + 1, MAX_STEPS);
    }
  }

  /**
   * The time beyond a round trip after which a packet counts as lost.
   *
   * @param isLossCertain whether other signals indicate a loss; ignored once reordering was seen
   */
  long reorderingWindowNanos(boolean isLossCertain) {
    if (isLossCertain && !reorderingSeen) {
      return 0;
    }
    return Math.min(roundTrip.minNanos() / 4 * reorderingSteps, roundTrip.smoothedNanos());
  }

  /** Marks lost segments, and sets {@link #waitNanos} for the undecided ones. */
  boolean markLost(long now, long windowNanos) {
    waitNanos = 0;
    boolean found = false;
    for (long i = ring.first(); i < ring.next(); i++) {
      Segment segment = ring.at(i);
      if (segment.acked || segment.lost) {
        continue;
      }
      boolean hasGap = segment.gapSentNanos == segment.sentNanos;
      if (!hasGap && !isSentAfter(sentNanos, sequence, segment.sentNanos, i)) {
        continue;
      }
      long remaining = hasGap ? 0 : remainingNanos(segment, windowNanos, now);
      if (remaining <= 0) {
        segment.lost = true;
        found = true;
      } else {
        waitNanos = Math.max(waitNanos, remaining);
      }
    }
    return found;
  }

  /** The time until the remaining segments can be decided; 0 if there are none. */
  long waitNanos() {
    return waitNanos;
  }

  /** The time until a segment's acknowledgment is overdue. */
  long remainingNanos(Segment segment, long windowNanos, long now) {
    return segment.sentNanos + roundTripNanos + windowNanos - now;
  }

  private static boolean isSentAfter(long sent, long number, long otherSent, long otherNumber) {
    return sent > otherSent || (sent == otherSent && number > otherNumber);
  }
}
