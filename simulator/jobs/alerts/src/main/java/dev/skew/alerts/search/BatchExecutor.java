package dev.skew.alerts.search;

import java.util.List;
import java.util.function.Supplier;

/** Runs independent tasks, possibly in parallel. */
@FunctionalInterface
public interface BatchExecutor {

  /** Runs tasks in order on the calling thread. */
  BatchExecutor SEQUENTIAL =
      new BatchExecutor() {
        @Override
        public <T> List<T> runAll(List<Supplier<T>> tasks) {
          return tasks.stream().map(Supplier::get).toList();
        }
      };

  /** Returns the results in task order. */
  <T> List<T> runAll(List<Supplier<T>> tasks);
}
