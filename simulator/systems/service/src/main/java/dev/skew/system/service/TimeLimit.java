package dev.skew.system.service;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.scenario.Place;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.world.service.EdgeSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** The shape of a timeout: a duration, or {@code none}. */
record TimeLimit(Shape<Duration> finite) implements Shape<Duration> {

  static final Duration NONE = Duration.ofNanos(EdgeSettings.NO_TIMEOUT_NANOS);

  static final Shape<Duration> SHAPE =
      new TimeLimit(Scalars.duration(Duration.ofMillis(1), Duration.ofHours(1)));

  private static final String WORD = "none";

  @Override
  public @Nullable Duration read(Node node, Place place, @Nullable Duration base) {
    return YamlNodes.isText(node) && YamlNodes.text(node).equals(WORD)
        ? NONE
        : finite.read(node, place, base);
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Map.of("oneOf", List.of(finite.schema(definitions), Map.of("const", WORD)));
  }

  @Override
  public String description() {
    return finite.description() + ", or " + WORD;
  }

  @Override
  public String type() {
    return finite.type() + " or `" + WORD + "`";
  }

  @Override
  public String write(Duration value) {
    return value.equals(NONE) ? WORD : finite.write(value);
  }
}
