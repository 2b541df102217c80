package dev.skew.serve.job;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A job that computes on one thread at a time. Tasks on the same dispatcher take turns between
 * steps.
 *
 * @param <R> the result
 */
public abstract class Task<R> {

  private static final Logger LOG = LoggerFactory.getLogger(Task.class);

  final String name;
  final String dispatcher;
  final CompletableFuture<R> result = new CompletableFuture<>();

  /**
   * @param name such as {@code search 1f6a03c9}
   * @param dispatcher the configuration path of the thread pool for the steps
   */
  protected Task(String name, String dispatcher) {
    this.name = name;
    this.dispatcher = dispatcher;
  }

  /** Does the next part of the work. It is called until the task has a result. */
  protected abstract void step();

  /** The result if a step throws. */
  protected abstract R internalError();

  /** Sets the result, from any thread. Only the first call counts, and all return its value. */
  @CanIgnoreReturnValue
  protected final R finish(R value) {
    result.complete(value);
    return result.join();
  }

  final void runOn(Executor threads) {
    if (result.isDone()) {
      return;
    }
    var unused =
        CompletableFuture.runAsync(this::step, threads)
            .whenComplete(
                (done, failure) -> {
                  if (failure != null) {
                    LOG.error("{} failed", name, failure.getCause());
                    finish(internalError());
                  }
                  runOn(threads);
                });
  }
}
