package dev.skew.rehearse.ledger;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads private state whose accessors are part of what is under test, or are not public. */
final class Fields {

  private Fields() {}

  static Object field(Object owner, String name) {
    return Objects.requireNonNull(nullableField(owner, name), name);
  }

  static @Nullable Object nullableField(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the naive checker cannot read " + name + " of " + owner, e);
    }
  }
}
