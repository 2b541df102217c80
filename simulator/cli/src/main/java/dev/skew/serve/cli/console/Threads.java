package dev.skew.serve.cli.console;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.skew.runs.parallel.Workers;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A thread pool for the parallel runs of a command. */
public final class Threads implements AutoCloseable {

  /** Runs that wait behind the oldest unfinished one, enough to keep every thread busy. */
  private static final int RUNS_PER_THREAD = 8;

  private final ExecutorService threads;
  private final int count;

  public Threads(int count) {
    this.threads = Executors.newFixedThreadPool(count, Threads::daemon);
    this.count = count;
  }

  public static int onePerCpu() {
    return Runtime.getRuntime().availableProcessors();
  }

  /** Returns false if the JVM is shutting down, so that the hook is already running. */
  @CanIgnoreReturnValue
  public static boolean removeShutdownHook(Thread hook) {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      return false;
    }
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "job");
    thread.setDaemon(true);
    return thread;
  }

  public Workers workers() {
    return new Workers(threads, count * RUNS_PER_THREAD);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
