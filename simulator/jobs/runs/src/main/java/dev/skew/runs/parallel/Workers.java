package dev.skew.runs.parallel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The threads on which a job computes. Results arrive in the order of their tasks, so no report
 * depends on the number of threads. What a task throws is thrown to the caller.
 *
 * @param window the most tasks that are running, queued, or finished but not yet delivered
 */
public record Workers(Executor threads, int window) {

  /** Runs each task on the calling thread. */
  public static final Workers CALLER = new Workers(Runnable::run, 1);

  public Workers {
    if (window < 1) {
      throw new IllegalArgumentException("window must be positive, got " + window);
    }
  }

  /** Computes a result for each input, and delivers it on the calling thread. */
  public <T, R> void forEach(List<T> inputs, Function<T, R> task, BiConsumer<T, R> deliver) {
    forEachWhile(
        inputs,
        task,
        (input, result) -> {
          deliver.accept(input, result);
          return true;
        });
  }

  /** Delivers results as {@link #forEach} does, but stops when {@code deliver} returns false. */
  public <T, R> void forEachWhile(List<T> inputs, Function<T, R> task, BiPredicate<T, R> deliver) {
    Deque<Future<R>> pending = new ArrayDeque<>();
    Iterator<T> unsubmitted = inputs.iterator();
    try {
      for (T input : inputs) {
        while (unsubmitted.hasNext() && pending.size() < window) {
          T next = unsubmitted.next();
          pending.add(submit(() -> task.apply(next)));
        }
        if (!deliver.test(input, await(pending.remove()))) {
          return;
        }
      }
    } finally {
      pending.forEach(each -> each.cancel(false));
    }
  }

  public <R> List<R> runAll(List<Supplier<R>> tasks) {
    List<R> results = new ArrayList<>();
    forEach(tasks, Supplier::get, (task, result) -> results.add(result));
    return results;
  }

  /** Runs one long computation here, so that it counts toward the caller's limit on threads. */
  public <R> R run(Supplier<R> task) {
    return await(submit(task));
  }

  private <R> Future<R> submit(Supplier<R> task) {
    FutureTask<R> future = new FutureTask<>(task::get);
    threads.execute(future);
    return future;
  }

  private static <R> R await(Future<R> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }
}
