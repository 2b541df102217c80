package dev.skew.serve.cli.run;

import dev.skew.serve.cli.console.Console;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.Results;
import dev.skew.serve.result.SweepSummary;
import dev.skew.serve.result.Words;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * What a sweep has to say, said once: by its end, or by an interrupt that comes earlier, on another
 * thread.
 */
final class SweepOutput {

  private final Results results;
  private final SweepSummary summary;
  private final Console console;
  private final LongSupplier wallNanos;
  private final long beganNanos;
  private boolean isClosed;

  SweepOutput(Results results, SweepSummary summary, Console console, LongSupplier wallNanos) {
    this.results = results;
    this.summary = summary;
    this.console = console;
    this.wallNanos = wallNanos;
    this.beganNanos = wallNanos.getAsLong();
  }

  /** Shows how far the sweep has come, how fast it goes and how long it will take. */
  void showProgress() {
    if (!console.isLive()) {
      return;
    }
    double rate = summary.runs() / Math.max((wallNanos.getAsLong() - beganNanos) / 1e9, 1e-9);
    long left = summary.asked() - summary.runs();
    String remaining = summary.runs() == 0 ? "" : ", " + Words.waiting(left / rate) + " left";
    console.live(
        String.format(
            Locale.ROOT,
            "%,d of %,d runs, %d failed, %.1f runs/s%s",
            summary.runs(),
            summary.asked(),
            summary.failed(),
            rate,
            remaining));
  }

  /** Hands on one run, unless the end has been said already. */
  synchronized void add(FinishedRun run) {
    if (!isClosed) {
      summary.add(run);
      results.ofSweep(run);
    }
  }

  /** Says what is known; the first call counts. */
  synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      results.summary(summary);
    }
  }
}
