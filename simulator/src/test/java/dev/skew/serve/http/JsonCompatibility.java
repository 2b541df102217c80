package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares a response with that of an earlier release. Fields keep their values and arrays their
 * length. New fields, reworded prose and different wall times are compatible.
 */
final class JsonCompatibility {

  private static final Set<String> PROSE =
      Set.of(
          "detail",
          "evidence",
          "what",
          "message",
          "words",
          "title",
          "next",
          "text",
          "reason",
          "summary",
          "description",
          "do",
          "why",
          "symptom");
  private static final Set<String> WALL_TIME = Set.of("wallSeconds", "eventsPerSecond", "speedup");
  private static final double RELATIVE_TOLERANCE = 1e-9;

  private JsonCompatibility() {}

  /** The incompatible differences, each with its path below {@code path}. */
  static List<String> differences(String path, JsonNode released, JsonNode current) {
    List<String> found = new ArrayList<>();
    if (released.isObject() && current.isObject()) {
      for (Map.Entry<String, JsonNode> field : released.properties()) {
        String name = field.getKey();
        boolean isProse =
            name.equals("annotations") || (PROSE.contains(name) && field.getValue().isTextual());
        if (!WALL_TIME.contains(name) && !(isProse && current.has(name))) {
          found.addAll(differences(path + "." + name, field.getValue(), current.path(name)));
        }
      }
    } else if (released.isArray() && current.isArray()) {
      if (released.size() != current.size()) {
        return List.of(
            "%s had %d entries, has %d".formatted(path, released.size(), current.size()));
      }
      for (int i = 0; i < released.size() && found.isEmpty(); i++) {
        found.addAll(differences(path + "[" + i + "]", released.get(i), current.get(i)));
      }
    } else if (!isEqual(released, current)) {
      found.add(
          "%s was %s, is %s"
              .formatted(path, released, current.isMissingNode() ? "missing" : current));
    }
    return found;
  }

  private static boolean isEqual(JsonNode released, JsonNode current) {
    if (released.isNumber()
        && current.isNumber()
        && (released.isFloatingPointNumber() || current.isFloatingPointNumber())) {
      return Math.abs(released.asDouble() - current.asDouble())
          <= RELATIVE_TOLERANCE * Math.abs(released.asDouble());
    }
    return released.equals(current);
  }
}
