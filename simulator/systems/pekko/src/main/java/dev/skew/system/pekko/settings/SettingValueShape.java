package dev.skew.system.pekko.settings;

import dev.skew.rehearse.scenario.Place;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.system.pekko.process.SettingValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A single value or a list. Pekko distinguishes a value from a list of one. */
record SettingValueShape() implements Shape<SettingValue> {

  private static final Shape<String> SINGLE = Scalars.setting(text -> {});
  private static final Shape<List<String>> LIST = Shapes.list(SINGLE, 0, 100);

  @Override
  public @Nullable SettingValue read(Node node, Place place, @Nullable SettingValue base) {
    if (node instanceof SequenceNode) {
      List<String> texts = LIST.read(node, place, null);
      return texts == null ? null : SettingValue.listOf(texts);
    }
    String text = SINGLE.read(node, place, null);
    return text == null ? null : SettingValue.of(text);
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Map.of("oneOf", List.of(SINGLE.schema(definitions), LIST.schema(definitions)));
  }

  @Override
  public String description() {
    return "value or list";
  }
}
