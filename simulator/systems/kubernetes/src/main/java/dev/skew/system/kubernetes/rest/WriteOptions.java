package dev.skew.system.kubernetes.rest;

import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.rest.StatusException.Cause;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The validated parameters of a request that changes an object. */
record WriteOptions(Operation operation, boolean isDryRun, Validation validation) {

  private static final String MANAGER = "fieldManager";
  private static final int MAX_MANAGER_BYTES = 128;

  /** What the method and the media type ask for. */
  enum Operation {
    CREATE,
    REPLACE,
    DELETE,
    JSON_PATCH,
    MERGE_PATCH,
    STRATEGIC_PATCH,
    APPLY;

    boolean isPatch() {
      return this != CREATE && this != REPLACE && this != DELETE;
    }
  }

  /** What happens to unknown fields, spelled as in the parameter {@code fieldValidation}. */
  enum Validation {
    Ignore,
    Strict,
    Warn
  }

  static WriteOptions of(Request request) {
    Operation operation = operation(request);
    OptionErrors errors =
        new OptionErrors(
            switch (operation) {
              case CREATE -> "CreateOptions";
              case REPLACE -> "UpdateOptions";
              case DELETE -> "DeleteOptions";
              default -> "PatchOptions";
            });
    boolean isDryRun = isDryRun(request.parameter("dryRun"), errors);
    if (operation == Operation.DELETE) {
      return new WriteOptions(operation, isDryRun, Validation.Ignore);
    }
    checkManager(request.parameter(MANAGER), operation, errors);
    if (operation.isPatch()
        && operation != Operation.APPLY
        && request.parameters().containsKey("force")) {
      throw errors.forbidden("force", "only a server-side apply accepts it");
    }
    String validation = request.parameter("fieldValidation");
    errors.requireOneOf(
        "fieldValidation",
        validation,
        Stream.of(Validation.values()).map(Validation::name).toList());
    return new WriteOptions(
        operation,
        isDryRun,
        validation.isEmpty() ? Validation.Warn : Validation.valueOf(validation));
  }

  static boolean isDryRun(String stage, OptionErrors errors) {
    errors.requireOneOf("dryRun", stage, List.of("All"));
    return !stage.isEmpty();
  }

  private static Operation operation(Request request) {
    return switch (request.method()) {
      case "POST" -> Operation.CREATE;
      case "PUT" -> Operation.REPLACE;
      case "DELETE" -> Operation.DELETE;
      default -> patch(request.contentType());
    };
  }

  private static Operation patch(String mediaType) {
    return switch (mediaType.replaceFirst("\\+.*", "")) {
      case "application/json-patch" -> Operation.JSON_PATCH;
      case "application/merge-patch" -> Operation.MERGE_PATCH;
      case "application/strategic-merge-patch" -> Operation.STRATEGIC_PATCH;
      case "application/apply-patch" -> Operation.APPLY;
      default ->
          throw StatusException.of(
              StatusReason.UnsupportedMediaType,
              "the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json, application/strategic-merge-patch+json, application/apply-patch+yaml");
    };
  }

  private static void checkManager(String manager, Operation operation, OptionErrors errors) {
    if (manager.isEmpty() && operation == Operation.APPLY) {
      throw errors.of(
          Cause.FieldValueRequired, MANAGER, "Required value: is required for apply patch");
    }
    if (manager.getBytes(StandardCharsets.UTF_8).length > MAX_MANAGER_BYTES) {
      throw errors.of(
          Cause.FieldValueTooLong,
          MANAGER,
          "Too long: may not be more than " + MAX_MANAGER_BYTES + " bytes");
    }
    if (manager.chars().anyMatch(Character::isISOControl)) {
      throw errors.of(
          Cause.FieldValueInvalid, MANAGER, "Invalid value: must have only printable characters");
    }
  }
}
