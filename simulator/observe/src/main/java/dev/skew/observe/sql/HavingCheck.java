package dev.skew.observe.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds unsatisfiable HAVING conditions: {@code COUNT(DISTINCT ...)} of a grouping key is always 1,
 * or 0 for NULL.
 */
record HavingCheck(String query) {

  /** Returns a hint for each such condition. */
  List<String> hints(QueryTree tree) {
    List<String> hints = new ArrayList<>();
    for (JsonNode select : tree.selectsWithHaving()) {
      List<JsonNode> keys = new ArrayList<>();
      select.path("group_expressions").forEach(key -> keys.add(withoutLocations(key)));
      for (JsonNode condition : conditions(select.path("having"))) {
        if (isNeverMet(condition, keys)) {
          hints.add(hint(condition));
        }
      }
    }
    return hints;
  }

  private String hint(JsonNode condition) {
    JsonNode count =
        isCount(condition.path("left")) ? condition.path("left") : condition.path("right");
    return "no row can satisfy HAVING "
        + source(condition)
        + ": rows are grouped by "
        + source(counted(count))
        + ", so each group has one distinct value; count over all rows, or group by"
        + " another column";
  }

  /** Splits a condition into its conjuncts. */
  private static List<JsonNode> conditions(JsonNode having) {
    if (!having.path("type").asText().equals("CONJUNCTION_AND")) {
      return List.of(having);
    }
    List<JsonNode> all = new ArrayList<>();
    having.path("children").forEach(child -> all.addAll(conditions(child)));
    return all;
  }

  private static boolean isNeverMet(JsonNode condition, List<JsonNode> keys) {
    JsonNode left = condition.path("left");
    JsonNode right = condition.path("right");
    String comparison = condition.path("type").asText();
    return isCount(left)
        ? isNeverMet(left, comparison, right, keys)
        : isCount(right) && isNeverMet(right, mirrored(comparison), left, keys);
  }

  private static boolean isNeverMet(
      JsonNode count, String comparison, JsonNode other, List<JsonNode> keys) {
    JsonNode bound = other.path("literal");
    return bound.path("kind").asText().equals("INTEGER")
        && keys.contains(withoutLocations(counted(count)))
        && !isMet(0, comparison, bound.path("text").asLong())
        && !isMet(1, comparison, bound.path("text").asLong());
  }

  private static boolean isMet(long count, String comparison, long bound) {
    return switch (comparison) {
      case "COMPARE_GREATERTHAN" -> count > bound;
      case "COMPARE_GREATERTHANOREQUALTO" -> count >= bound;
      case "COMPARE_LESSTHAN" -> count < bound;
      case "COMPARE_LESSTHANOREQUALTO" -> count <= bound;
      case "COMPARE_EQUAL" -> count == bound;
      default -> true;
    };
  }

  private static String mirrored(String comparison) {
    return comparison.contains("GREATER")
        ? comparison.replace("GREATER", "LESS")
        : comparison.replace("LESS", "GREATER");
  }

  private static boolean isCount(JsonNode node) {
    return node.path("function_name").asText().equals("count") && node.path("distinct").asBoolean();
  }

  private static JsonNode counted(JsonNode count) {
    return count.path("arguments").path(0).path("expression");
  }

  /** Strips source locations, so that equal expressions compare equal. */
  private static JsonNode withoutLocations(JsonNode node) {
    JsonNode copy = node.deepCopy();
    for (JsonNode parent : copy.findParents("query_location")) {
      ((ObjectNode) parent).remove(List.of("query_location", "query_location_length"));
    }
    return copy;
  }

  /** Returns the query text of a tree node. */
  private String source(JsonNode node) {
    byte[] bytes = query.getBytes(StandardCharsets.UTF_8);
    int start = node.path("query_location").asInt();
    int length = node.path("query_location_length").asInt();
    return new String(bytes, start, Math.min(length, bytes.length - start), StandardCharsets.UTF_8);
  }
}
