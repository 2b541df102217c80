package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/**
 * An NTP server fails, for every node that uses it.
 *
 * @param error how far a wrong server is ahead; zero for an unreachable one
 */
public record TimeSourceFault(String name, State state, Duration error) implements Fault {

  private static final Duration MAX_ERROR = Duration.ofDays(365);

  /** How the server fails. */
  public enum State implements Keyword {
    WRONG,
    UNREACHABLE
  }

  public TimeSourceFault {
    if (state == State.WRONG && error.isZero()) {
      throw new IllegalArgumentException("--state wrong requires an error, as in --error +30s");
    }
    if (state != State.WRONG && !error.isZero()) {
      throw new IllegalArgumentException("error requires --state wrong");
    }
    if (error.abs().compareTo(MAX_ERROR) > 0) {
      throw new IllegalArgumentException(
          "error must be within 365d, got " + Quantities.signedDuration(error));
    }
  }
}
