package dev.skew.serve.prometheus;

/** An error of the Prometheus HTTP API. */
final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final Kind kind;

  /** The {@code errorType} of the response. */
  enum Kind {
    BAD_DATA(400, "bad_data"),
    EXECUTION(422, "execution"),
    TIMEOUT(503, "timeout");

    private final int status;
    private final String wireName;

    Kind(int status, String wireName) {
      this.status = status;
      this.wireName = wireName;
    }

    int status() {
      return status;
    }

    String wireName() {
      return wireName;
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
