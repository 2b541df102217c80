package dev.skew.rehearse.scenario;

import com.google.re2j.Pattern;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.telemetry.AnchoredRegex;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A scalar as Prometheus reads it: numbers and booleans count as text, and null as empty text.
 *
 * @param parse throws {@link IllegalArgumentException} with the message for the user
 */
public record ParsedShape<V>(
    String description, Function<String, V> parse, Function<V, String> render) implements Shape<V> {
  static final Shape<String> TEXT = new ParsedShape<>("text", text -> text, text -> text);

  /** An RE2 expression that must match a whole value. */
  static final Shape<Pattern> REGEX =
      new ParsedShape<>("text", text -> AnchoredRegex.compile(text, true), regex -> "");

  private static final int MAX_LENGTH = 4_096;

  @Override
  public @Nullable V read(Node node, Place place, @Nullable V base) {
    if (!(node instanceof ScalarNode scalar)) {
      place.problem(node, "must be " + description + ", got " + YamlNodes.describe(node));
    } else if (scalar.getValue().length() > MAX_LENGTH) {
      place.problem(node, "must have at most " + MAX_LENGTH + " characters");
    } else {
      try {
        return parse.apply(node.getTag().equals(Tag.NULL) ? "" : scalar.getValue());
      } catch (IllegalArgumentException e) {
        place.problem(node, String.valueOf(e.getMessage()));
      }
    }
    return null;
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Shapes.keywords(
        "type", List.of("string", "number", "boolean", "null"), "maxLength", MAX_LENGTH);
  }

  @Override
  public String write(V value) {
    return render.apply(value);
  }
}
