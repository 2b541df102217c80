package dev.skew.rehearse.incident.metrics;

/** Thrown if metrics cannot be read or analyzed. The message gives the cause and the fix. */
public final class MetricsException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public MetricsException(String message) {
    super(message);
  }
}
