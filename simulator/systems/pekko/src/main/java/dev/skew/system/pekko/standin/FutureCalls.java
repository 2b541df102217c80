package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.SimulatedProcess;
import dev.skew.system.pekko.process.Timers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the work of futures in the current process, instead of on the JDK's common threads. */
public final class FutureCalls {

  private FutureCalls() {}

  /** The added argument of a call such as {@code thenApplyAsync} that names no executor. */
  public static Executor commonPool() {
    return SimulatedProcess.current();
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long timeout, TimeUnit unit) {
    return unlessDone(
        future, unit.toNanos(timeout), () -> future.completeExceptionally(new TimeoutException()));
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
    return unlessDone(future, unit.toNanos(timeout), () -> future.complete(value));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // canceling a timer cannot fail
  private static <T> CompletableFuture<T> unlessDone(
      CompletableFuture<T> future, long delayNanos, Runnable action) {
    SimulatedProcess process = SimulatedProcess.current();
    Timers.Timer timer = process.scheduleAfter(delayNanos, action);
    future.whenCompleteAsync((value, failure) -> timer.cancel(), process);
    return future;
  }

  @Replaces(CompletableFuture.class)
  public static Executor delayedExecutor(long delay, TimeUnit unit) {
    return delayedExecutor(delay, unit, commonPool());
  }

  @Replaces(CompletableFuture.class)
  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    SimulatedProcess process = SimulatedProcess.current();
    return task -> process.scheduleAfter(unit.toNanos(delay), () -> executor.execute(task));
  }
}
