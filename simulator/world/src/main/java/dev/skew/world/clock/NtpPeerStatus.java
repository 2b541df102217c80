package dev.skew.world.clock;

/**
 * A line of {@code ntpq -p}.
 *
 * @param tally {@code *} system peer, {@code +} candidate, {@code x} falseticker, blank unusable
 * @param whenSeconds the time since the last reply, -1 for never
 * @param reach the last eight polls, one bit each, newest lowest; shown in octal
 */
public record NtpPeerStatus(
    char tally,
    NtpServer server,
    long whenSeconds,
    long pollSeconds,
    int reach,
    Filtered filtered) {

  /** The delay, offset and jitter from the clock filter, in milliseconds. */
  public record Filtered(double delayMillis, double offsetMillis, double jitterMillis) {}

  /**
   * Translates the status of a chrony source.
   *
   * @param correction the seconds that chronyd has yet to slew, which its samples leave out
   */
  static NtpPeerStatus of(SourceStatus source, double correction) {
    char tally =
        switch (source.state()) {
          case JITTERY, UNUSABLE -> ' ';
          default -> source.state().symbol();
        };
    SourceStatus.Sample last = source.last();
    boolean isFitted = source.statistics().runs() > 0;
    Filtered filtered =
        last.ageSeconds() < 0
            ? new Filtered(0, 0, 0)
            : new Filtered(
                2e3 * last.error(),
                1e3 * (correction - last.adjustedOffset()),
                isFitted ? 1e3 * source.statistics().standardDeviation() : 0);
    return new NtpPeerStatus(
        tally,
        source.server(),
        last.ageSeconds(),
        1L << source.pollExponent(),
        source.reach(),
        filtered);
  }

  /** The reach register as it is shown: {@code 377} when the last eight polls were answered. */
  public String reachOctal() {
    return Integer.toOctalString(reach);
  }
}
