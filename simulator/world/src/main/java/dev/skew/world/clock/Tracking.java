package dev.skew.world.clock;

import org.jspecify.annotations.Nullable;

/**
 * A daemon's estimate of its own clock, with the fields and signs of {@code chronyc tracking}.
 * Times are in seconds.
 *
 * @param reference the source of the last clock update; null while not synchronized
 * @param referenceAge time since the sample behind that update
 * @param correction the offset that remains to be slewed; positive if the clock is slow
 * @param lastOffset the offset at the last update; positive if the clock was fast
 * @param frequencyPpm the error of the uncorrected oscillator; positive if it is fast
 */
public record Tracking(
    @Nullable NtpServer reference,
    double referenceAge,
    double correction,
    double lastOffset,
    double rmsOffset,
    double frequencyPpm,
    double residualFrequencyPpm,
    double skewPpm,
    double rootDelay,
    double rootDispersion,
    double updateInterval) {

  /** The stratum of the node; chrony reports 0 while it is not synchronized. */
  public int stratum() {
    return reference == null ? 0 : reference.stratum() + 1;
  }

  /** The IPv4 address of the reference in hexadecimal. */
  public String referenceId() {
    return reference == null ? "00000000" : reference.addressHex();
  }

  /** The corrected time of the last update, given what the clock shows now; 0 without one. */
  public double referenceSeconds(double wallSeconds) {
    return reference == null ? 0 : wallSeconds + correction - referenceAge;
  }
}
