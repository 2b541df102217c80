package dev.skew.serve.job;

/**
 * This server would not get the same results for a stored tuning, as is usual after an upgrade. The
 * message tells the user why.
 */
final class TuningMismatchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  TuningMismatchException(String reason) {
    super(reason);
  }
}
