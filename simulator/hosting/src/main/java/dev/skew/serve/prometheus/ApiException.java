package dev.skew.serve.prometheus;

/** An error of the Prometheus HTTP API. */
final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final Kind kind;

  /** The name in lower case is the {@code errorType} of the response. */
  enum Kind {
    BAD_DATA(400),
    EXECUTION(422),
    TIMEOUT(503);

    final int status;

    Kind(int status) {
      this.status = status;
    }
  }

  ApiException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /** A malformed or invalid parameter. */
  static ApiException ofParameter(String name, String reason) {
    return new ApiException(Kind.BAD_DATA, "invalid parameter \"%s\": %s".formatted(name, reason));
  }

  Kind kind() {
    return kind;
  }
}
