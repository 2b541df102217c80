package dev.skew.system.pekko.process;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;

/** Creates the objects whose classes a scenario names. */
public final class EntryPoints {

  private EntryPoints() {}

  /** Runs no code of a class that does not have the wanted type. */
  public static <T> T create(String className, Class<T> type, ClassLoader loader) {
    String problem = "cannot create " + className;
    String remedy =
        "Name a top-level or static class that implements %s, and has a constructor without"
                .formatted(type.getSimpleName())
            + " parameters.";
    try {
      Class<?> named = Class.forName(className, /* initialize= */ false, loader);
      if (!type.isAssignableFrom(named)) {
        throw new NodeCodeException(problem, remedy);
      }
      Constructor<? extends T> constructor = named.asSubclass(type).getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (InvocationTargetException e) {
      throw new NodeCodeException(
          problem + ": " + e.getCause(), "Correct its constructor.", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new NodeCodeException(problem, remedy);
    }
  }
}
