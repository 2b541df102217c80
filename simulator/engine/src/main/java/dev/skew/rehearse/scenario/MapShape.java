package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.YamlNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/** A map whose keys and values each have a shape. */
public record MapShape<K, V>(Shape<K> key, Shape<V> value) implements Shape<Map<K, V>> {
  private static final int MAX_ENTRIES = 100;

  @Override
  public @Nullable Map<K, V> read(Node node, Place place, @Nullable Map<K, V> base) {
    if (!(node instanceof MappingNode mapping)) {
      place.problem(node, "must be " + description() + ", got " + YamlNodes.describe(node));
      return null;
    }
    if (mapping.getValue().size() > MAX_ENTRIES) {
      place.problem(node, "must have at most " + MAX_ENTRIES + " entries");
      return null;
    }
    Map<K, V> entries = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      Place own = place.child(YamlNodes.describe(tuple.getKeyNode()));
      K name = key.read(tuple.getKeyNode(), own, null);
      V read = value.read(tuple.getValueNode(), own, null);
      if (name != null && read != null && entries.putIfAbsent(name, read) != null) {
        own.problem(tuple.getKeyNode(), "duplicate key; remove one");
      }
    }
    return entries;
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Shapes.keywords(
        "type",
        "object",
        "propertyNames",
        key.schema(definitions),
        "additionalProperties",
        value.schema(definitions));
  }

  @Override
  public List<Shape<?>> parts() {
    return List.of(value);
  }

  @Override
  public String type() {
    return "map of " + key.type() + " to " + value.type();
  }

  @Override
  public String description() {
    return "a map, each key " + key.description();
  }
}
