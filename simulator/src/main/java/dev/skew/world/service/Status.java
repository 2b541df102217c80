package dev.skew.world.service;

/** The outcome of a call, as the callee reports it. */
public enum Status {
  OK("ok", false),
  /** It failed, but a write may have taken effect (HTTP 500). */
  ERROR("error", true),
  /** It was rejected before any work was done (HTTP 503). */
  OVERLOADED("overloaded", true),
  /** Its deadline passed before work started (gRPC's DEADLINE_EXCEEDED). */
  EXPIRED("expired", false),
  /** It returned a response that the caller cannot use. */
  INVALID("invalid", false);

  private final String label;
  private final boolean retryable;

  Status(String label, boolean retryable) {
    this.label = label;
    this.retryable = retryable;
  }

  /** The name in traces. */
  public String label() {
    return label;
  }

  /** Whether it is retried, as with Envoy's {@code retry_on: 5xx}. */
  boolean isRetryable() {
    return retryable;
  }
}
