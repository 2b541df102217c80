package dev.skew.rehearse.scenario;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A value with its place in the file, for checks that need more than its own record.
 *
 * @param reporter reports a problem at that place
 */
public record Located<V>(V value, Consumer<String> reporter) {

  /** The same syntax, read together with its place. */
  public static <V> Shape<Located<V>> shape(Shape<V> syntax) {
    return new LocatedShape<>(syntax);
  }

  public void reject(String message) {
    reporter.accept(message);
  }

  private record LocatedShape<V>(Shape<V> syntax) implements DerivedShape<Located<V>> {
    @Override
    public @Nullable Located<V> read(Node node, Place place, @Nullable Located<V> base) {
      V value = syntax.read(node, place, base == null ? null : base.value());
      return value == null ? null : new Located<>(value, message -> place.problem(node, message));
    }
  }
}
