package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.YamlNodes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** A timestamp with a time zone, in any common format. */
record InstantShape() implements Shape<Instant> {

  /** An approximate pattern for editors; only the reader validates all formats. */
  private static final String HAS_TIME =
      "[0-9][:hT][0-9]|[0-9] ?([aApP]\\.?[mM]|Z|UTC|GMT)|^[0-9]{9}";

  @Override
  public @Nullable Instant read(Node node, Place place, @Nullable Instant base) {
    Optional<Timestamp> written =
        node instanceof ScalarNode scalar ? Timestamp.parse(scalar.getValue()) : Optional.empty();
    String reason = "";
    try {
      Optional<Instant> instant =
          written.map(Timestamp::toInstant).filter(at -> at.getEpochSecond() >= 0);
      if (instant.isPresent()) {
        return instant.get();
      }
    } catch (DateTimeException e) {
      reason = ", which " + e.getMessage();
    }
    place.problem(node, "must be " + description() + ", got " + YamlNodes.describe(node) + reason);
    return null;
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Shapes.keywords("type", List.of("string", "number"), "pattern", HAS_TIME);
  }

  @Override
  public String description() {
    return "a date, time and zone in 1970 or later, such as 2026-11-01T09:00:00Z";
  }

  @Override
  public String write(Instant value) {
    return value.toString();
  }
}
