package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.InvalidDataException;

/** A request that the API server rejects. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String reason;

  ApiException(String reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public static ApiException notFound(ObjectKey key) {
    return new ApiException(
        "NotFound", "%s \"%s\" not found".formatted(key.kind().resource(), key.name()));
  }

  static ApiException forbidden(ObjectKey key, String why) {
    return new ApiException(
        "Forbidden",
        "%s \"%s\" is forbidden: %s".formatted(key.kind().resource(), key.name(), why));
  }

  static ApiException invalid(ObjectKey key, String why) {
    return new ApiException(
        "Invalid", "The %s \"%s\" is invalid: %s".formatted(key.kind().title(), key.name(), why));
  }

  /** A manifest is invalid. */
  public static ApiException invalid(ObjectKey key, InvalidDataException problem) {
    return invalid(key, String.valueOf(problem.getMessage()));
  }

  /** A request that the state of its object does not allow. */
  public static ApiException badRequest(String why) {
    return new ApiException("BadRequest", why);
  }

  /** Such as {@code NotFound} or {@code TooManyRequests}. */
  public String reason() {
    return reason;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
