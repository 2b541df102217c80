package dev.skew.kernel;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates records whose components are declared as a list, such as fields or flags. */
public final class RecordFactory {

  private RecordFactory() {}

  /**
   * Returns a function that reads each component from its input and calls the canonical
   * constructor. It passes on the exception with which that constructor rejects a value.
   *
   * @param readers one for each component, in order
   * @throws AssertionError if the type is not a record with that many components
   */
  public static <I, T> Function<I, T> of(Class<T> type, List<Function<I, ?>> readers) {
    Constructor<T> constructor = canonicalConstructor(type);
    Checks.check(
        constructor.getParameterCount() == readers.size(),
        "%s needs one value per component",
        type.getName());
    return input -> create(constructor, readers.stream().map(each -> each.apply(input)).toArray());
  }

  private static <T> Constructor<T> canonicalConstructor(Class<T> type) {
    Checks.check(type.isRecord(), "%s is not a record", type.getName());
    Class<?>[] components =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      Constructor<T> constructor = type.getDeclaredConstructor(components);
      constructor.setAccessible(true);
      return constructor;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("every record has a canonical constructor", e);
    }
  }

  private static <T> T create(Constructor<T> constructor, Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      if (e instanceof InvocationTargetException
          && e.getCause() instanceof RuntimeException rejection) {
        throw rejection;
      }
      throw new IllegalStateException("cannot create " + constructor.getName(), e);
    }
  }
}
