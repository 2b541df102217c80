package dev.skew.world.clock;

import java.util.List;

/**
 * How chronyd drives the Linux clock. It turns the kernel's phase-locked loop off and slews by
 * changing the frequency, so the kernel never holds an offset. Times are in seconds.
 */
final class ChronyClock {

  /** Linux accepts a tick within 10 % of the nominal one. */
  private static final double MAX_FREQUENCY = 0.1;

  /** One microsecond more per tick makes the clock this much faster. */
  private static final long TICK_PPB = 100_000;

  /** Keeps the duration of a slew within the range of nanoseconds. */
  private static final double MAX_SLEW_SECONDS = 1e9;

  private final NodeClock clock;
  private final ChronySettings settings;
  private final List<NtpEffect> effects;

  private double frequency;
  private long slewPpb;

  /** The part of the correction that did not fit into the slew. */
  private double backlog;

  /** When the error was last reported to the kernel; -1 if it has been reset since. */
  private long reportedNanos = -1;

  private double maxError;
  private double estimatedError;

  ChronyClock(NodeClock clock, ChronySettings settings, List<NtpEffect> effects) {
    this.clock = clock;
    this.settings = settings;
    this.effects = effects;
  }

  /** The correction of the oscillator, as a ratio; positive speeds the clock up. */
  double frequency() {
    return frequency;
  }

  /** The offset that remains to be slewed. */
  double correction(long nowNanos) {
    return clock.pendingSlewNanos(nowNanos) / 1e9 + backlog;
  }

  /** Changes the frequency as far as the kernel allows, and returns the change. */
  double adjustFrequency(double by) {
    double before = frequency;
    frequency = Math.max(-MAX_FREQUENCY, Math.min(MAX_FREQUENCY, frequency + by));
    effects.add(new NtpEffect.SetFrequency(Math.round(frequency * 1e9)));
    return frequency - before;
  }

  /**
   * Replaces the slew in progress. A larger offset is corrected in less time, down to one second.
   *
   * @param area the product of an offset and the time to take for it
   */
  void slew(double offset, double area) {
    double size = Math.abs(offset);
    double limit =
        Math.min(settings.maxSlewRatePpm() / 1e6, MAX_FREQUENCY - Math.signum(offset) * frequency);
    double rate = size == 0 ? 0 : Math.min(limit, size / Math.max(1, area / size));
    long ratePpb = Math.max(1, Math.round(rate * 1e9));
    double duration = Math.min(MAX_SLEW_SECONDS, size * 1e9 / ratePpb);
    slewPpb = offset < 0 ? -ratePpb : ratePpb;
    long amountNanos = Math.round(duration * slewPpb);
    backlog = duration < MAX_SLEW_SECONDS ? 0 : offset - amountNanos / 1e9;
    effects.add(new NtpEffect.Slew(amountNanos, Math.max(1, Math.round(duration * 1e9))));
  }

  void cancelSlew() {
    slew(0, 0);
  }

  void step(double by) {
    cancelSlew();
    effects.add(new NtpEffect.Step(Math.round(by * 1e9)));
    markUnsynchronized();
  }

  /** Reports the clock's error, including the outstanding correction, to the kernel. */
  void markSynchronized(long nowNanos, double offsetError, double errorBound) {
    reportedNanos = nowNanos;
    estimatedError = Math.min(Timex.MAX_ERROR_NANOS / 1e9, offsetError);
    maxError = Math.min(Timex.MAX_ERROR_NANOS / 1e9, errorBound);
  }

  void markUnsynchronized() {
    reportedNanos = -1;
  }

  /** Whole multiples of 100 ppm go into the tick, except that the first one does not. */
  Timex timex(long nowNanos) {
    long totalPpb =
        Math.round(frequency * 1e9) + (clock.pendingSlewNanos(nowNanos) == 0 ? 0 : slewPpb);
    long ticks = Math.round((double) totalPpb / TICK_PPB);
    ticks = Math.abs(ticks) == 1 ? 0 : ticks;
    boolean isReported = reportedNanos >= 0;
    long maxErrorNanos =
        isReported
            ? Timex.grownError(Math.round(maxError * 1e9), nowNanos - reportedNanos)
            : Timex.MAX_ERROR_NANOS;
    return new Timex(
        0,
        maxErrorNanos,
        isReported ? Math.round(estimatedError * 1e9) : Timex.MAX_ERROR_NANOS,
        totalPpb - ticks * TICK_PPB,
        settings.rtcSync() && maxErrorNanos < Timex.MAX_ERROR_NANOS,
        Timex.Loop.off(ticks));
  }
}
