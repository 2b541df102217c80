package dev.skew.system.kubernetes.rest;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlData;
import dev.skew.system.kubernetes.api.ProtobufTypes;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.rest.WriteOptions.Operation;
import dev.skew.system.kubernetes.rest.WriteOptions.Validation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Drops or refuses the fields of one request that Kubernetes does not have (KEP-2885). */
final class FieldValidation {

  /** Keeps the headers of a response small. */
  private static final int MAX_REPORTED = 20;

  private final WriteOptions options;
  private final List<String> unknown = new ArrayList<>();

  FieldValidation(WriteOptions options) {
    this.options = options;
  }

  /**
   * Returns an object without its unknown fields.
   *
   * @param live its current state, whose fields the client is not responsible for; null if it is
   *     new
   */
  Object check(Descriptor type, Object object, @Nullable Object live) {
    Object known = known(type, object, live, List.of());
    // The API server refuses them in an apply even if it is asked to ignore them.
    boolean isApply = options.operation() == Operation.APPLY;
    if (unknown.isEmpty() || (options.validation() != Validation.Strict && !isApply)) {
      return known;
    }
    String problem = "strict decoding error: " + String.join(", ", unknown);
    if (options.operation().isPatch() && !isApply) {
      String name = String.valueOf(Trees.get(live, "metadata", "name"));
      throw StatusException.invalid(
          type.getName(), name, StatusException.Cause.FieldValueInvalid, "patch", problem);
    }
    String version = type.getFile().getPackage().replaceFirst(".*\\.", "");
    throw StatusException.badRequest(
        "%1$s in version \"%2$s\" cannot be handled as a %1$s: %3$s"
            .formatted(type.getName(), version, problem));
  }

  List<String> warnings() {
    return options.validation() == Validation.Warn ? List.copyOf(unknown) : List.of();
  }

  private Object known(Descriptor type, Object value, @Nullable Object live, List<Object> path) {
    if (value instanceof List<?> items) {
      List<Object> kept = new ArrayList<>();
      for (int i = 0; i < items.size(); i++) {
        kept.add(known(type, items.get(i), Trees.item(live, i), YamlData.append(path, i)));
      }
      return kept;
    }
    return value instanceof Map<?, ?> ? knownFields(type, Trees.copy(value), live, path) : value;
  }

  private Object knownFields(
      Descriptor type, Map<String, Object> given, @Nullable Object live, List<Object> path) {
    Map<String, FieldDescriptor> fields = ProtobufTypes.fields(type);
    Map<String, Object> kept = new TreeMap<>();
    given.forEach(
        (key, value) -> {
          FieldDescriptor field = fields.get(key);
          List<Object> place = YamlData.append(path, key);
          if (field != null && ProtobufTypes.isStructure(field)) {
            kept.put(key, known(field.getMessageType(), value, Trees.get(live, key), place));
          } else if (field != null || isAlsoAccepted(type, key) || Trees.get(live, key) != null) {
            kept.put(key, value);
          } else if (unknown.size() < MAX_REPORTED) {
            String hint =
                options.validation() == Validation.Strict
                    ? Suggestions.hint(key, fields.keySet())
                    : "";
            unknown.add("unknown field \"" + InvalidDataException.format(place) + "\"" + hint);
          }
        });
    return kept;
  }

  /**
   * Protobuf has the type of an object in its envelope, and Skew reads both versions of an
   * autoscaler as one.
   */
  private static boolean isAlsoAccepted(Descriptor type, String key) {
    return switch (key) {
      case "apiVersion", "kind" -> type.findFieldByName("metadata") != null;
      case "targetCPUUtilizationPercentage" -> type.getName().equals("HorizontalPodAutoscalerSpec");
      default -> false;
    };
  }
}
