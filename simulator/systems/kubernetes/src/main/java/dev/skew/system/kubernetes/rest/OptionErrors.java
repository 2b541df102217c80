package dev.skew.system.kubernetes.rest;

import dev.skew.system.kubernetes.rest.StatusException.Cause;
import java.util.List;

/**
 * Refuses the parameters of a request, which the API server validates as an object.
 *
 * @param kind the kind of that object, such as {@code ListOptions}
 */
record OptionErrors(String kind) {

  StatusException of(Cause cause, String name, String problem) {
    return StatusException.invalid(kind, "", cause, name, problem);
  }

  StatusException forbidden(String name, String why) {
    return of(Cause.FieldValueForbidden, name, "Forbidden: " + why);
  }

  /** An empty value stands for the default. */
  void requireOneOf(String name, String value, List<String> supported) {
    if (!value.isEmpty() && !supported.contains(value)) {
      throw of(
          Cause.FieldValueNotSupported,
          name,
          "Unsupported value: \"%s\": supported values: \"%s\""
              .formatted(value, String.join("\", \"", supported)));
    }
  }
}
