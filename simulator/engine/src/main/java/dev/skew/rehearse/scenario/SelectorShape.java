package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** A node selector, as for {@code --nodes}. */
record SelectorShape() implements Shape<NodeSelector> {

  private static final Shape<String> TEXT = Scalars.text(1_000);

  @Override
  public @Nullable NodeSelector read(Node node, Place place, @Nullable NodeSelector base) {
    // YAML parses a count as a number, so use its text.
    String text = YamlNodes.isNumber(node) ? YamlNodes.text(node) : TEXT.read(node, place, null);
    if (text == null) {
      return null;
    }
    try {
      return FaultGrammar.selector(text);
    } catch (IllegalArgumentException e) {
      place.problem(node, String.valueOf(e.getMessage()));
      return null;
    }
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Map.of(
        "oneOf",
        List.of(TEXT.schema(definitions), Shapes.keywords("type", "integer", "minimum", 1)));
  }

  @Override
  public String type() {
    return "[node selector](../docs/simulation/scenarios.md#node-selectors)";
  }

  @Override
  public String description() {
    return "a node selector such as 20%, 2, etcd-0,etcd-1, leader or 50%/role:store";
  }

  @Override
  public String write(NodeSelector value) {
    return value.toString();
  }
}
