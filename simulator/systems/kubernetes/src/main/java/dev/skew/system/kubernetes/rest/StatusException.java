package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.KubectlException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A failed request, which clients receive as an object of the kind Status. */
final class StatusException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** How a field is invalid, spelled as in a Status. */
  enum Cause {
    FieldValueInvalid,
    FieldValueRequired,
    FieldValueForbidden,
    FieldValueNotSupported,
    FieldValueTooLong
  }

  private final StatusReason reason;
  private final transient Map<String, Object> details;

  private StatusException(StatusReason reason, String message, Map<String, Object> details) {
    super(message, null, false, false);
    this.reason = reason;
    this.details = details;
  }

  static StatusException badRequest(String message) {
    return of(StatusReason.BadRequest, message);
  }

  static StatusException unsupported(String what) {
    return of(StatusReason.MethodNotAllowed, what + " is not supported by Skew's Kubernetes API");
  }

  static StatusException unknownPath(String part) {
    return of(
        StatusReason.NotFound,
        "the server could not find the requested resource (Skew does not serve %s here)"
            .formatted(part));
  }

  static StatusException notFound(Kind kind, String name) {
    return new StatusException(
        StatusReason.NotFound,
        "%s \"%s\" not found".formatted(kind.resource(), name),
        map(
            "name",
            name,
            "kind",
            kind.plural(),
            "group",
            Optional.of(kind.group()).filter(group -> !group.isEmpty())));
  }

  static StatusException of(StatusReason reason, String message) {
    return new StatusException(reason, message, Map.of());
  }

  static StatusException of(ApiException refusal) {
    return refusal
        .violation()
        .map(
            each ->
                invalid(
                    each.object().kind().title(),
                    each.object().name(),
                    Cause.FieldValueInvalid,
                    each.field().isEmpty() ? "object" : each.field(),
                    each.problem()))
        .orElseGet(() -> of(refusal.reason(), refusal.getMessage()));
  }

  static StatusException of(KubectlException refusal) {
    return of(refusal.reason(), refusal.detail());
  }

  /** Clients build the message about an invalid object from the details. */
  static StatusException invalid(
      String kind, String name, Cause cause, String field, String problem) {
    List<?> causes = List.of(map("reason", cause.name(), "field", field, "message", problem));
    return new StatusException(
        StatusReason.Invalid,
        "%s \"%s\" is invalid: %s: %s".formatted(kind, name, field, problem),
        map("kind", kind, "name", name, "causes", causes));
  }

  /** Clients recognize the cause, and list again without a version. */
  static StatusException futureVersion(long requested, long current) {
    Object cause =
        map("reason", "ResourceVersionTooLarge", "message", "Too large resource version");
    return new StatusException(
        StatusReason.Timeout,
        "Timeout: Too large resource version: %d, current: %d".formatted(requested, current),
        map("causes", List.of(cause), "retryAfterSeconds", 1));
  }

  /** The reply to a deletion or an eviction. */
  static Map<String, Object> success() {
    return Trees.map(
        "apiVersion", "v1", "kind", "Status", "metadata", Map.of(), "status", "Success");
  }

  Map<String, Object> status() {
    Map<String, Object> status = success();
    status.putAll(
        map(
            "status",
            "Failure",
            "message",
            String.valueOf(getMessage()),
            "reason",
            reason.name(),
            "details",
            details,
            "code",
            reason.code()));
    return status;
  }

  Response response() {
    return Formats.json(reason.code(), status());
  }
}
