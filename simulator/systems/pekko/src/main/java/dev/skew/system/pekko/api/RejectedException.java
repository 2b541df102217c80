package dev.skew.system.pekko.api;

/**
 * Tells the checkers that a request has had no effect and never will. After any other failure, such
 * as a timeout, they assume that a write may still take effect.
 */
public final class RejectedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public RejectedException(String message) {
    super(message);
  }
}
