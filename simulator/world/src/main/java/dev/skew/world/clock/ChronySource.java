package dev.skew.world.clock;

import dev.skew.world.clock.SourceStatus.State;

/** chronyd's state and poll schedule for one source. Times are in seconds. */
final class ChronySource {

  static final int REACH_BITS = 8;

  /** {@code iburst} ends after this many replies, or after {@link #REACH_BITS} polls. */
  private static final int BURST_REPLIES = 4;

  private static final double BURST_INTERVAL = 2;

  /** {@code polltarget}: the poll interval adapts so that this many samples are retained. */
  private static final double POLL_TARGET = 8;

  final NtpServer server;
  SampleHistory history = new SampleHistory();
  State state = State.UNUSABLE;
  boolean isRemoved;
  int reach;
  int polls;

  /** Whether it has a sample that no clock update has considered. */
  boolean hasNewSample;

  /** Grows while it is closer than the selected source. */
  double score = 1;

  /** The number of clock updates for which it is still not combined. */
  int penalty;

  boolean isAwaitingReply;

  /** The correction that was outstanding for the poll in flight. */
  double correctionAtPoll;

  private final NtpSettings settings;
  private int burstRepliesLeft;
  private double poll;

  ChronySource(NtpServer server, NtpSettings settings) {
    this.server = server;
    this.settings = settings;
    this.poll = settings.minPoll();
    this.burstRepliesLeft = settings.isBurstAtStart() ? BURST_REPLIES : 0;
  }

  int pollExponent() {
    return (int) poll;
  }

  boolean isBursting() {
    return burstRepliesLeft > 0 && polls < REACH_BITS - 1;
  }

  void skipBurst() {
    burstRepliesLeft = 0;
  }

  double secondsToNextPoll() {
    return isBursting() ? BURST_INTERVAL : 1L << pollExponent();
  }

  void onMissedReply() {
    record(0);
    adjustPoll(state == State.SELECTED ? 0.1 : 0.25);
  }

  /** Adds a sample. One that the line did not predict shortens the poll interval. */
  void onReply(double now, NtpSample sample) {
    double offset = sample.offsetNanos() / 1e9 - correctionAtPoll;
    double delay = sample.delayNanos() / 1e9;
    double predictionError =
        Math.abs(offset - history.offsetAt(now)) / (delay / 2 + SampleHistory.PRECISION);
    history.add(now, offset, delay);
    record(1);
    hasNewSample = true;
    burstRepliesLeft = Math.max(0, burstRepliesLeft - 1);
    if (predictionError > 1) {
      adjustPoll(-StrictMath.log(predictionError) / StrictMath.log(2));
    } else {
      double excess = (history.size() / POLL_TARGET - 1) / POLL_TARGET;
      adjustPoll(excess < 0 ? 2 * excess : excess);
    }
  }

  /** Discards the samples after a jump of the clock, and returns to the shortest interval. */
  void reset() {
    history = new SampleHistory();
    isAwaitingReply = false;
    poll = settings.minPoll();
  }

  SourceStatus status(double now) {
    return new SourceStatus(
        server, state, pollExponent(), reach, history.newest(now), history.statistics(now));
  }

  private void record(int answered) {
    reach = (reach << 1 | answered) & 0xff;
    polls = Math.min(REACH_BITS, polls + 1);
    isAwaitingReply = false;
  }

  /** The fraction of the exponent accumulates small adjustments. */
  private void adjustPoll(double by) {
    poll = Math.max(settings.minPoll(), Math.min(settings.maxPoll() + 0.999, poll + by));
  }
}
