package dev.skew.system.kubernetes.api;

import java.util.stream.Stream;

/** Why the API server refuses a request, spelled as in a Status. */
public enum StatusReason {
  BadRequest(400),
  Unauthorized(401),
  Forbidden(403),
  NotFound(404),
  MethodNotAllowed(405),
  Conflict(409),
  AlreadyExists(409),
  Expired(410),
  RequestEntityTooLarge(413),
  UnsupportedMediaType(415),
  Invalid(422),
  TooManyRequests(429),
  InternalError(500),
  ServiceUnavailable(503),
  Timeout(504);

  private final int code;

  StatusReason(int code) {
    this.code = code;
  }

  /** The usual reason for an HTTP status. */
  public static StatusReason of(int code) {
    return Stream.of(values())
        .filter(each -> each.code == code)
        .findFirst()
        .orElse(code < 500 ? BadRequest : InternalError);
  }

  public int code() {
    return code;
  }
}
