package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.InvalidDataException;
import java.util.Optional;

/** A request that the API server rejects. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * What makes an object invalid.
   *
   * @param field empty if the problem concerns the whole object
   */
  public record Violation(ObjectKey object, String field, String problem) {}

  private final StatusReason reason;
  private final transient Optional<Violation> violation;

  ApiException(StatusReason reason, String message) {
    this(reason, message, Optional.empty());
  }

  private ApiException(StatusReason reason, String message, Optional<Violation> violation) {
    super(message, null, false, false);
    this.reason = reason;
    this.violation = violation;
  }

  public static ApiException notFound(ObjectKey key) {
    return new ApiException(
        StatusReason.NotFound, "%s \"%s\" not found".formatted(key.kind().resource(), key.name()));
  }

  static ApiException forbidden(ObjectKey key, String why) {
    return new ApiException(
        StatusReason.Forbidden,
        "%s \"%s\" is forbidden: %s".formatted(key.kind().resource(), key.name(), why));
  }

  static ApiException invalid(ObjectKey key, String field, String problem) {
    String why = field.isEmpty() ? problem : field + ": " + problem;
    return new ApiException(
        StatusReason.Invalid,
        "The %s \"%s\" is invalid: %s".formatted(key.kind().title(), key.name(), why),
        Optional.of(new Violation(key, field, problem)));
  }

  /** A manifest is invalid. */
  public static ApiException invalid(ObjectKey key, InvalidDataException problem) {
    return invalid(key, InvalidDataException.format(problem.path()), problem.problem());
  }

  /** A request that the state of its object does not allow. */
  public static ApiException badRequest(String why) {
    return new ApiException(StatusReason.BadRequest, why);
  }

  public Optional<Violation> violation() {
    return violation;
  }

  public StatusReason reason() {
    return reason;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
