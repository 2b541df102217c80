package dev.skew.serve.cli.console;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.MemoryLimit;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Lends the threads, the heap and the console of this process to a job, until it is closed. */
public final class LocalJob implements JobObserver, AutoCloseable {

  /** A longer progress line could wrap, and would then not be overwritten. */
  private static final int ACTIVITY_COLUMNS = 79;

  private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

  private final Services services;
  private final Console console;
  private final Threads threads;
  private final BooleanSupplier isInterrupted;
  private OptionalLong loggedNanos = OptionalLong.empty();

  public LocalJob(Services services, Console console, int threadCount) {
    this(services, console, threadCount, () -> false);
  }

  public LocalJob(
      Services services, Console console, int threadCount, BooleanSupplier isInterrupted) {
    this.isInterrupted = isInterrupted;
    this.services = services;
    this.console = console;
    this.threads = new Threads(threadCount);
  }

  public JobContext context() {
    return new JobContext(
        services.runner(), threads.workers(), MemoryLimit.ofHeap(), Instant.now(), this);
  }

  @Override
  public boolean isInterrupted() {
    return isInterrupted.getAsBoolean();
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
    String line = ControlCharacters.toSpaces(text);
    console.live(
        line.length() <= ACTIVITY_COLUMNS ? line : line.substring(0, ACTIVITY_COLUMNS - 1) + "…");
  }

  @Override
  public synchronized void onLoading(String text) {
    onActivity(text);
    long now = services.wallNanos().getAsLong();
    if (loggedNanos.isEmpty()) {
      loggedNanos = OptionalLong.of(now);
    } else if (!console.isLive() && now - loggedNanos.getAsLong() >= LOG_INTERVAL_NANOS) {
      loggedNanos = OptionalLong.of(now);
      console.err().println(ControlCharacters.toSpaces(text));
    }
  }

  @Override
  public void close() {
    threads.close();
    console.clearLive();
  }
}
