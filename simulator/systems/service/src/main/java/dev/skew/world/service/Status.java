package dev.skew.world.service;

/** The outcome of a call, as the callee reports it. */
public enum Status {
  OK("ok", 200, /* retryable= */ false),
  /** It failed, but a write may have taken effect (HTTP 500). */
  ERROR("error", 500, /* retryable= */ true),
  /** It was rejected before any work was done (HTTP 503). */
  OVERLOADED("overloaded", 503, /* retryable= */ true),
  /** Its deadline passed before work started (gRPC's DEADLINE_EXCEEDED). */
  EXPIRED("expired", 504, /* retryable= */ false),
  /** It returned a response that the caller cannot use. */
  INVALID("invalid", 200, /* retryable= */ false);

  private final String label;
  private final int code;
  private final boolean retryable;

  Status(String label, int code, boolean retryable) {
    this.label = label;
    this.code = code;
    this.retryable = retryable;
  }

  /** The name in traces. */
  public String label() {
    return label;
  }

  /** Its usual HTTP status code. */
  int code() {
    return code;
  }

  /** Whether it is retried, as with Envoy's {@code retry_on: 5xx}. */
  boolean isRetryable() {
    return retryable;
  }
}
