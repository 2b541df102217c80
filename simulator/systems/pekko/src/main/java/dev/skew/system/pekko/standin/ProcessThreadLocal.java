package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.SimulatedProcess;
import java.util.IdentityHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of {@link ThreadLocal} and its inheritable form. Its values belong to the current
 * process, so nodes share none, and the simulation's thread keeps no ended process in memory.
 */
public class ProcessThreadLocal<T extends @Nullable Object> extends InheritableThreadLocal<T> {

  public ProcessThreadLocal() {}

  @Replaces(value = ThreadLocal.class, name = "withInitial")
  public static <S> ThreadLocal<S> supplied(Supplier<? extends S> supplier) {
    return new ProcessThreadLocal<>() {
      @Override
      protected S initialValue() {
        return supplier.get();
      }
    };
  }

  @Override
  @SuppressWarnings({"unchecked", "NullAway"}) // only set() stores a value under this key
  public T get() {
    IdentityHashMap<Object, @Nullable Object> values = SimulatedProcess.current().threadLocals();
    T value = (T) values.get(this);
    if (value == null && !values.containsKey(this)) {
      value = initialValue();
      values.put(this, value);
    }
    return value;
  }

  @Override
  public void set(T value) {
    SimulatedProcess.current().threadLocals().put(this, value);
  }

  @Override
  public void remove() {
    SimulatedProcess.current().threadLocals().remove(this);
  }
}
