package dev.skew.world.clock;

/**
 * The kernel's clock state ({@code adjtimex(2)}), as reported by an NTP daemon and cleared by a
 * step.
 *
 * @param offsetNanos still to be slewed, positive when the clock is behind; at most half a second
 *     ({@code MAXPHASE} in {@code linux/timex.h})
 * @param maxErrorNanos the daemon's error bound plus 500 ppm since then, up to 16 s
 * @param estimatedErrorNanos the daemon's jitter
 * @param frequencyPpb the current correction
 * @param isSynchronized whether a daemon disciplines the clock
 */
public record Timex(
    long offsetNanos,
    long maxErrorNanos,
    long estimatedErrorNanos,
    long frequencyPpb,
    boolean isSynchronized,
    Loop loop) {

  /**
   * How the daemon has set up the kernel.
   *
   * @param isEnabled whether the kernel's phase-locked loop slews the clock
   * @param tickMicros the length of a tick, which holds the coarse part of a large frequency
   */
  public record Loop(boolean isEnabled, int timeConstant, long tickMicros) {

    private static final int BOOT_TIME_CONSTANT = 2;
    private static final long NOMINAL_TICK_MICROS = 10_000;

    /** The state at boot, with a longer or shorter tick. */
    public static Loop off(long extraTickMicros) {
      return new Loop(false, BOOT_TIME_CONSTANT, NOMINAL_TICK_MICROS + extraTickMicros);
    }

    static Loop on(int timeConstant) {
      return new Loop(/* isEnabled= */ true, timeConstant, NOMINAL_TICK_MICROS);
    }
  }

  private static final int STATUS_PLL_NANO = 0x2001;
  private static final int STATUS_UNSYNCHRONIZED = 0x0040;

  /** {@code NTP_PHASE_LIMIT}: the error of an unsynchronized clock. */
  public static final long MAX_ERROR_NANOS = 16_000_000_000L;

  private static final long MAX_PHASE_NANOS = 500_000_000L;

  /** {@code MAXFREQ}: the maximum frequency error of an oscillator. */
  private static final long ERROR_GROWTH_PPM = 500;

  public Timex {
    offsetNanos = Math.max(-MAX_PHASE_NANOS, Math.min(MAX_PHASE_NANOS, offsetNanos));
  }

  /** The state if no daemon has updated the kernel since the last step. */
  public static Timex unsynchronized(long frequencyPpb, Loop loop) {
    return new Timex(0, MAX_ERROR_NANOS, MAX_ERROR_NANOS, frequencyPpb, false, loop);
  }

  public int status() {
    return (loop.isEnabled() ? STATUS_PLL_NANO : 0) | (isSynchronized ? 0 : STATUS_UNSYNCHRONIZED);
  }

  /** The error bound some time after a daemon reported it. */
  public static long grownError(long errorBoundNanos, long sinceNanos) {
    return Math.min(MAX_ERROR_NANOS, errorBoundNanos + sinceNanos / 1_000_000 * ERROR_GROWTH_PPM);
  }
}
