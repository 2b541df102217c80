package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.YamlNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** A map from event field names to values. */
record WhereShape() implements Shape<Map<String, String>> {

  @Override
  public @Nullable Map<String, String> read(
      Node node, Place place, @Nullable Map<String, String> base) {
    if (!(node instanceof MappingNode mapping)) {
      place.problem(node, "must be " + description() + ", got " + YamlNodes.describe(node));
      return null;
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      Node value = tuple.getValueNode();
      boolean single =
          YamlNodes.isText(value) || YamlNodes.isNumber(value) || YamlNodes.isBoolean(value);
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        place.problem(tuple.getKeyNode(), "a key must be a field name");
      } else if (!single) {
        place
            .child(YamlNodes.shorten(key.getValue()))
            .problem(value, "must be a single value, got " + YamlNodes.describe(value));
      } else if (values.put(key.getValue(), YamlNodes.text(value)) != null) {
        place.child(YamlNodes.shorten(key.getValue())).problem(key, "duplicate key; remove one");
      }
    }
    return values;
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Shapes.keywords(
        "type",
        "object",
        "additionalProperties",
        Map.of("type", List.of("string", "number", "boolean")));
  }

  @Override
  public String description() {
    return "a map of event fields to values";
  }
}
