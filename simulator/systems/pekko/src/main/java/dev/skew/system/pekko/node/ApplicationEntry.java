package dev.skew.system.pekko.node;

import dev.skew.system.pekko.adapter.WorkloadAdapter;
import dev.skew.system.pekko.process.EntryPoints;
import dev.skew.system.pekko.process.GuardianName;
import dev.skew.system.pekko.process.NodeCodeException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/** Creates the guardian and the adapter that a scenario names. It calls no other kind of method. */
final class ApplicationEntry {

  private ApplicationEntry() {}

  @SuppressWarnings("unchecked") // the adapter sends the guardian whatever it takes
  static Behavior<Object> guardian(GuardianName name, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(name.className(), /* initialize= */ false, loader);
      Method factory = factoryIn(type, name).orElseThrow(() -> withoutFactory(name));
      factory.setAccessible(true);
      return (Behavior<Object>)
          factory.invoke(isScalaObject(type) ? type.getField("MODULE$").get(null) : null);
    } catch (InvocationTargetException e) {
      throw new NodeCodeException(
          "cannot create its guardian: " + e.getCause(), "Correct " + name + ".", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw withoutFactory(name);
    }
  }

  /** A top-level Scala object has a static method for each of its own. */
  private static Optional<Method> factoryIn(Class<?> type, GuardianName name) {
    return name.methods().stream()
        .flatMap(
            wanted ->
                Arrays.stream(type.getDeclaredMethods())
                    .filter(method -> method.getName().equals(wanted)))
        .filter(method -> isScalaObject(type) || Modifier.isStatic(method.getModifiers()))
        .filter(method -> method.getParameterCount() == 0)
        .filter(method -> Behavior.class.isAssignableFrom(method.getReturnType()))
        .findFirst();
  }

  /** The class of an object, such as {@code Main$Root$}, has the methods of its only instance. */
  private static boolean isScalaObject(Class<?> type) {
    return type.getName().endsWith("$");
  }

  private static NodeCodeException withoutFactory(GuardianName name) {
    return new NodeCodeException(
        "finds no guardian in " + name.className(),
        "Give that class a static method %s() without parameters that returns a Behavior."
            .formatted(String.join("() or ", name.methods())));
  }

  @SuppressWarnings("unchecked")
  static WorkloadAdapter<Object> adapter(String className, ClassLoader loader) {
    return EntryPoints.create(className, WorkloadAdapter.class, loader);
  }
}
