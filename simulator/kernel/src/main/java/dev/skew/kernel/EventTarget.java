package dev.skew.kernel;

import org.jspecify.annotations.Nullable;

/** The handler of a scheduled event. */
@FunctionalInterface
public interface EventTarget {

  /** Handles an event at {@link EventQueue#nowNanos()}, with the payload it was scheduled with. */
  void onEvent(@Nullable Object payload);
}
