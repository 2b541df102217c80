package dev.skew.world.clock;

/**
 * A daemon's view of one source, with the fields and signs of {@code chronyc}. Times are in
 * seconds, and an offset is positive if the local clock is ahead of the source.
 *
 * @param reach the last eight polls, one bit each, newest lowest
 */
public record SourceStatus(
    NtpServer server,
    State state,
    int pollExponent,
    int reach,
    Sample last,
    Statistics statistics) {

  /** The result of source selection. */
  public enum State {
    SELECTED('*'),
    COMBINED('+'),
    NOT_COMBINED('-'),
    FALSETICKER('x'),
    JITTERY('~'),
    UNUSABLE('?');

    private final char symbol;

    State(char symbol) {
      this.symbol = symbol;
    }

    /** The symbol in {@code chronyc sources}. */
    public char symbol() {
      return symbol;
    }
  }

  /**
   * The newest sample.
   *
   * @param ageSeconds -1 if there is none
   * @param adjustedOffset the measured offset, less the corrections that were made since
   */
  public record Sample(
      long ageSeconds, double adjustedOffset, double measuredOffset, double error) {

    static final Sample NONE = new Sample(-1, 0, 0, 0);
  }

  /**
   * The regression over the retained samples.
   *
   * @param runs sequences of residuals with the same sign
   */
  public record Statistics(
      int samples,
      int runs,
      long spanSeconds,
      double frequencyPpm,
      double skewPpm,
      double offset,
      double standardDeviation) {}

  /** The stratum of the source, which is 0 until there is a sample. */
  public int stratum() {
    return last.ageSeconds() < 0 ? 0 : server.stratum();
  }
}
