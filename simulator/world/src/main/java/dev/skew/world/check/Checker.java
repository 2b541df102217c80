package dev.skew.world.check;

import dev.skew.world.workload.HistoryObserver;

/** Checks the client history and the final state of the store. */
interface Checker extends HistoryObserver {

  default void measure() {}

  /** Runs the checks that need the final state of the store. */
  default void finish(long atNanos, StoreView store) {}

  /** Called instead of {@link #finish} if the run has stopped at a violation. */
  default void abandon(long atNanos) {}

  /** Estimated heap of its history, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
