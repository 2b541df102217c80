package dev.skew.serve.cli.console;

import dev.skew.alerts.backtest.MemoryLimit;
import dev.skew.alerts.context.JobContext;
import dev.skew.alerts.context.JobObserver;
import dev.skew.alerts.context.Workers;
import dev.skew.alerts.text.Printer;
import java.time.Instant;
import java.util.concurrent.ExecutorService;

/** Lends the threads, the heap and the console of this process to a job, until it is closed. */
public final class LocalJob implements JobObserver, AutoCloseable {

  /** Runs that wait behind the oldest unfinished one, enough to keep every thread busy. */
  private static final int RUNS_PER_THREAD = 8;

  /** A longer progress line could wrap, and would then not be overwritten. */
  private static final int ACTIVITY_COLUMNS = 79;

  private final Services services;
  private final Console console;
  private final int threadCount;
  private final ExecutorService threads;

  public LocalJob(Services services, Console console, int threadCount) {
    this.services = services;
    this.console = console;
    this.threadCount = threadCount;
    this.threads = Threads.daemons(threadCount, "job");
  }

  /** Prints reports to standard output. */
  public static Printer printer(Console console) {
    return new Printer(console.out(), console.columns(), console::paint);
  }

  public JobContext context() {
    Workers workers = new Workers(threads, threadCount * RUNS_PER_THREAD);
    return new JobContext(services.runner(), workers, MemoryLimit.ofHeap(), Instant.now(), this);
  }

  @Override
  public void note(Object message) {
    console.clearLive();
    console.note(message);
  }

  @Override
  public void warn(Object message) {
    console.clearLive();
    console.warn(message);
  }

  @Override
  public void onActivity(String text) {
    String line = Console.printable(text);
    console.live(
        line.length() <= ACTIVITY_COLUMNS ? line : line.substring(0, ACTIVITY_COLUMNS - 1) + "…");
  }

  @Override
  public void close() {
    threads.shutdownNow();
    console.clearLive();
  }
}
