package dev.skew.serve.cli.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Runs seeds in parallel and delivers the results in seed order. Each run stays on one thread, and
 * its result does not depend on the parallelism.
 */
public record Sweep(SeedRange seeds, int jobs) {

  /** Runs submitted ahead of the oldest unfinished one, enough to keep every thread busy. */
  private static final int AHEAD_PER_JOB = 8;

  /**
   * Runs all seeds unless stopped early.
   *
   * @param run runs one seed, on a worker thread
   * @param accept receives each result on the calling thread; false stops the sweep
   * @throws RunFailedException if a run throws
   */
  public <T> void run(LongFunction<T> run, Predicate<T> accept)
      throws RunFailedException, InterruptedException {
    ExecutorService threads = Threads.daemons(jobs, "sweep");
    try {
      Deque<Pending<T>> pending = new ArrayDeque<>();
      long next = seeds.first();
      boolean shouldContinue = true;
      while (shouldContinue && (next <= seeds.last() || !pending.isEmpty())) {
        while (next <= seeds.last() && pending.size() < jobs * AHEAD_PER_JOB) {
          long seed = next++;
          pending.add(new Pending<>(seed, threads.submit(() -> run.apply(seed))));
        }
        shouldContinue = accept.test(pending.remove().await());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private record Pending<T>(long seed, Future<T> run) {

    T await() throws RunFailedException, InterruptedException {
      try {
        return run.get();
      } catch (ExecutionException e) {
        throw new RunFailedException(seed, e.getCause() == null ? e : e.getCause());
      }
    }
  }

  /** Thrown when a run fails with an internal error. */
  public static final class RunFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final long seed;

    public RunFailedException(long seed, Throwable cause) {
      super(cause);
      this.seed = seed;
    }

    public long seed() {
      return seed;
    }
  }
}
