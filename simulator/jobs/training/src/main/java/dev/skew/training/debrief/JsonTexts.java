package dev.skew.training.debrief;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Walks the values of a JSON tree. */
final class JsonTexts {

  private JsonTexts() {}

  /** Changes every text below a container, in place. */
  static void replace(JsonNode container, UnaryOperator<String> change) {
    if (container instanceof ObjectNode object) {
      object.properties().forEach(field -> field.setValue(replaced(field.getValue(), change)));
    } else if (container instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, replaced(array.get(i), change));
      }
    }
  }

  private static JsonNode replaced(JsonNode value, UnaryOperator<String> change) {
    replace(value, change);
    return value.isTextual() ? TextNode.valueOf(change.apply(value.asText())) : value;
  }

  /** A value and everything below it. */
  static Stream<JsonNode> all(JsonNode value) {
    return Stream.concat(Stream.of(value), value.valueStream().flatMap(JsonTexts::all));
  }
}
