package dev.skew.serve.cli.run;

import dev.skew.alerts.SearchReport;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Threads;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress, rate and remaining time of a search, and prints partial results if it is
 * interrupted.
 */
final class SearchProgress implements AutoCloseable {

  private static final double NANOS_PER_SECOND = 1e9;

  /** The interval between progress lines when output is not a terminal. */
  private static final long LOG_INTERVAL_NANOS = 60_000_000_000L;

  private final Console console;
  private final int totalRuns;
  private final LongSupplier wallNanos;
  private final long startNanos;
  private final Consumer<SearchReport> printer;
  private final Thread shutdownHook = new Thread(this::writeLatest, "interrupted");
  private @Nullable SearchReport latest;
  private boolean isWritten;
  private long lastLogNanos;

  /**
   * @param totalRuns the total number of runs
   * @param printer prints the result
   */
  SearchProgress(
      Console console, int totalRuns, LongSupplier wallNanos, Consumer<SearchReport> printer) {
    this.console = console;
    this.totalRuns = totalRuns;
    this.wallNanos = wallNanos;
    this.startNanos = wallNanos.getAsLong();
    this.lastLogNanos = startNanos;
    this.printer = printer;
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** Records a partial result and returns whether the search should continue. */
  synchronized boolean show(SearchReport partial) {
    latest = partial;
    long nowNanos = wallNanos.getAsLong();
    if (isWritten) {
      return false;
    }
    if (console.isLive()) {
      console.live(text(partial));
    } else if (nowNanos - lastLogNanos >= LOG_INTERVAL_NANOS) {
      lastLogNanos = nowNanos;
      console.err().println(text(partial));
    }
    return true;
  }

  String text(SearchReport partial) {
    double seconds = (wallNanos.getAsLong() - startNanos) / NANOS_PER_SECOND;
    double rate = partial.result().runs() / Math.max(seconds, 1e-9);
    String estimate =
        partial.result().runs() == 0
            ? ""
            : String.format(
                Locale.ROOT,
                ", %.1f runs/s, %s left",
                rate,
                DisplayText.roughDuration((totalRuns - partial.result().runs()) / rate));
    return String.format(
        Locale.ROOT,
        "%,d of %,d runs, %s%s",
        partial.result().runs(),
        totalRuns,
        Sentences.count(partial.result().findings().size(), "finding"),
        estimate);
  }

  /** Prints the final result, unless an interrupt has already printed a partial one. */
  synchronized void end(SearchReport result) {
    latest = result;
    writeLatest();
  }

  private synchronized void writeLatest() {
    if (latest != null && !isWritten) {
      isWritten = true;
      console.clearLive();
      printer.accept(latest);
    }
  }

  @Override
  public void close() {
    console.clearLive();
    Threads.removeShutdownHook(shutdownHook);
  }
}
