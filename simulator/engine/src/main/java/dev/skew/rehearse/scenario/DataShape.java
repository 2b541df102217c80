package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlNodes;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A map in another program's format.
 *
 * @param parse receives {@link YamlData}, and throws {@link InvalidDataException}
 */
public record DataShape<T>(String description, Function<Object, T> parse) implements Shape<T> {
  @Override
  public @Nullable T read(Node node, Place place, @Nullable T base) {
    try {
      return parse.apply(YamlData.of(node));
    } catch (InvalidDataException e) {
      Place at = place;
      for (Object step : e.path()) {
        at =
            step instanceof Integer index
                ? at.item(index)
                : at.child(YamlNodes.shorten(step.toString()));
      }
      at.problem(YamlData.locate(node, e.path()), e.problem());
      return null;
    }
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Map.of("type", "object");
  }
}
