package dev.skew.serve.cli.run;

import dev.skew.runs.SeedReport;
import dev.skew.runs.result.DisplayText;
import dev.skew.runs.result.ResultWriter;
import dev.skew.runs.result.SweepSummary;
import dev.skew.serve.cli.console.Console;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Prints the results of a sweep, and its summary exactly once, at the end or from a shutdown hook.
 */
final class SweepOutput {

  private final ResultWriter results;
  private final SweepSummary summary;
  private final Console console;
  private final LongSupplier wallNanos;
  private final long startNanos;
  private boolean isClosed;

  SweepOutput(ResultWriter results, SweepSummary summary, Console console, LongSupplier wallNanos) {
    this.results = results;
    this.summary = summary;
    this.console = console;
    this.wallNanos = wallNanos;
    this.startNanos = wallNanos.getAsLong();
  }

  /** Shows the progress, rate and remaining time. */
  void showProgress() {
    if (!console.isLive()) {
      return;
    }
    double rate = summary.runs() / Math.max((wallNanos.getAsLong() - startNanos) / 1e9, 1e-9);
    long remainingRuns = summary.plannedRuns() - summary.runs();
    String remaining =
        summary.runs() == 0 ? "" : ", " + DisplayText.roughDuration(remainingRuns / rate) + " left";
    console.live(
        String.format(
            Locale.ROOT,
            "%,d of %,d runs, %d failed, %.1f runs/s%s",
            summary.runs(),
            summary.plannedRuns(),
            summary.failed(),
            rate,
            remaining));
  }

  /** Reports one run, unless the summary has been printed. */
  synchronized void add(SeedReport report) {
    if (!isClosed) {
      for (String warning : report.historyWarnings()) {
        console.clearLive();
        console.warn(warning);
      }
      summary.add(report.outcome());
      results.writeSweepRun(report.run());
    }
  }

  /** Prints the summary; later calls do nothing. */
  synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      results.writeSummary(summary);
    }
  }
}
