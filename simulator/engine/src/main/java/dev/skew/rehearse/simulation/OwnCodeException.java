package dev.skew.rehearse.simulation;

import java.util.Optional;

/**
 * A team's own code has done something that cannot be simulated, so the run has no result. The
 * message is for the user, with the place and a remedy.
 */
public final class OwnCodeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OwnCodeException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The failure itself or its cause, since jobs and actors wrap what a run throws. */
  public static Optional<OwnCodeException> findIn(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof OwnCodeException found) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }
}
