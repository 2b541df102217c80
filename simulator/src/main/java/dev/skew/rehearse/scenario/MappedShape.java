package dev.skew.rehearse.scenario;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** A record that is converted to another type after it is read. */
public record MappedShape<P, T>(ObjectShape<P> map, Function<P, T> make) implements Shape<T> {

  @Override
  public @Nullable T read(Node node, Place place, @Nullable T base) {
    int before = place.problemCount();
    P read = map.read(node, place, null);
    // An invalid field may be one that the conversion needs.
    return read == null || place.problemCount() > before ? null : make.apply(read);
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return map.schema(definitions);
  }

  @Override
  public List<Shape<?>> parts() {
    return List.of(map);
  }

  @Override
  public String type() {
    return map.type();
  }

  @Override
  public String description() {
    return map.description();
  }
}
