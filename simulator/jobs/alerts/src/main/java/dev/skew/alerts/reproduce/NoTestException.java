package dev.skew.alerts.reproduce;

/** A moment of the history cannot become a small and faithful test. The message says why. */
final class NoTestException extends Exception {
  private static final long serialVersionUID = 1;

  NoTestException(String reason) {
    super(reason);
  }
}
