package dev.skew.rehearse.simulation;

/**
 * A team's own code has done something that cannot be simulated, so the run has no result. The
 * message is for the user, with the place and a remedy.
 */
public final class OwnCodeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OwnCodeException(String message, Throwable cause) {
    super(message, cause);
  }
}
