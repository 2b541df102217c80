package dev.skew.rehearse.scenario;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** A record that is converted to another type after it is read. */
public record MappedShape<P, T>(ObjectShape<P> syntax, Function<P, T> make)
    implements DerivedShape<T> {

  @Override
  public @Nullable T read(Node node, Place place, @Nullable T base) {
    int before = place.problemCount();
    P read = syntax.read(node, place, null);
    // An invalid field may be one that the conversion needs.
    return read == null || place.problemCount() > before ? null : make.apply(read);
  }
}
