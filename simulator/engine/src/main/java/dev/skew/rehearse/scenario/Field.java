package dev.skew.rehearse.scenario;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A field of a record in a scenario file.
 *
 * @param get reads it from a record; an omitted field takes the base record's value
 * @param required whether it must be present
 * @param inherits computes its base value from the fields read before it; null to use {@code get}
 *     on the base record
 * @param doc one sentence for the reference
 */
public record Field<T, V>(
    String key,
    Shape<V> shape,
    Function<T, V> get,
    boolean required,
    @Nullable Function<Values, V> inherits,
    String doc) {

  public static <T, V> Field<T, V> of(String key, Shape<V> shape, Function<T, V> get, String doc) {
    return new Field<>(key, shape, get, /* required= */ false, null, doc);
  }

  public static <T, V> Field<T, V> required(
      String key, Shape<V> shape, Function<T, V> get, String doc) {
    return new Field<>(key, shape, get, /* required= */ true, null, doc);
  }

  /** A copy whose base value comes from other fields of the same record. */
  public Field<T, V> inheriting(Function<Values, V> base) {
    return new Field<>(key, shape, get, required, base, doc);
  }

  /** The same field, accessed through an enclosing record. */
  public <U> Field<U, V> in(Function<U, T> part) {
    return new Field<>(key, shape, part.andThen(get), required, inherits, doc);
  }
}
