package dev.skew.serve.cli.alert;

import dev.skew.alerts.advice.Tuner;
import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.report.MapText;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.serve.cli.console.BatchProgress;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Sweep;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Executes the runs of a tuning in parallel and shows progress on standard error. */
final class TuneRunner {

  /** Between progress lines in a log, where they cannot be overwritten. */
  private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

  private final Tuner tuner;
  private final Console console;
  private final LongSupplier wallNanos;
  private final BatchProgress progress;
  private final boolean showsGaps;
  private final long startNanos;
  private long loggedNanos;
  private int shownGaps;

  TuneRunner(Tuner tuner, Console console, LongSupplier wallNanos, boolean showsGaps) {
    this.showsGaps = showsGaps;
    this.tuner = tuner;
    this.console = console;
    this.wallNanos = wallNanos;
    this.progress = new BatchProgress(console, tuner.runs(), "run", wallNanos);
    this.startNanos = wallNanos.getAsLong();
    this.loggedNanos = startNanos - LOG_INTERVAL_NANOS;
  }

  Tuning run(int jobs) throws Sweep.RunFailedException, InterruptedException {
    try {
      progress.show();
      log();
      for (List<TuningTrial> batch = tuner.next(); !batch.isEmpty(); batch = tuner.next()) {
        run(batch, jobs);
      }
      console.live("comparing candidate settings");
      return tuner.tuning();
    } finally {
      console.clearLive();
    }
  }

  private void run(List<TuningTrial> batch, int jobs)
      throws Sweep.RunFailedException, InterruptedException {
    Iterator<TuningTrial> finished = batch.iterator();
    try {
      new Sweep(new SeedRange(0, batch.size() - 1), jobs)
          .run(
              index -> tuner.run(batch.get((int) index)),
              outcome -> {
                tuner.add(outcome);
                String name = finished.next().label();
                showGaps();
                progress.expect(tuner.runs());
                progress.onDone(name);
                log();
                return true;
              });
    } catch (Sweep.RunFailedException e) {
      // The sweep is over positions in the batch; the user needs the seed.
      throw new Sweep.RunFailedException(
          batch.get((int) e.seed()).seed(), Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** A report that comes quickly, or comes next, needs no preview. */
  private void showGaps() {
    List<Failure> gaps = showsGaps && tuner.done() < tuner.runs() ? tuner.gaps() : List.of();
    if (shownGaps < gaps.size() && wallNanos.getAsLong() - startNanos >= LOG_INTERVAL_NANOS) {
      for (Failure gap : gaps.subList(shownGaps, gaps.size())) {
        console.clearLive();
        console.err().println(MapText.progress(gap));
      }
      shownGaps = gaps.size();
    }
  }

  private void log() {
    long now = wallNanos.getAsLong();
    if (!console.isLive() && now - loggedNanos >= LOG_INTERVAL_NANOS) {
      loggedNanos = now;
      console.err().println(progress.text());
    }
  }
}
