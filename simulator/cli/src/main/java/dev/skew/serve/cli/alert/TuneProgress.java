package dev.skew.serve.cli.alert;

import dev.skew.alerts.TuneListener;
import dev.skew.alerts.report.HistoryPreview;
import dev.skew.map.coverage.MapPreview;
import dev.skew.map.report.MapText;
import dev.skew.map.report.PreviewText;
import dev.skew.map.trial.TuningTrial;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.serve.cli.console.BatchProgress;
import dev.skew.serve.cli.console.Console;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Shows the progress of a tuning on standard error. */
final class TuneProgress implements TuneListener {

  /** Between progress lines in a log, where they cannot be overwritten. */
  private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

  /** A map whose runs are all cached is usually finished by then. */
  private static final long PREVIEW_DELAY_NANOS = 4_000_000_000L;

  private final Console console;
  private final LongSupplier wallNanos;
  private BatchProgress line;
  private long startNanos;
  private long loggedNanos;
  private final Set<String> shownGaps = new HashSet<>(); // never iterated

  /** The lines about the finished stages of a map, and how many of them have been printed. */
  private List<String> stages = List.of();

  private int shownStageLines;

  TuneProgress(Console console, LongSupplier wallNanos) {
    this.console = console;
    this.wallNanos = wallNanos;
    this.line = new BatchProgress(console, 0, "run", wallNanos);
  }

  @Override
  public void onHistory(HistoryPreview results) {
    console.clearLive();
    TerminalWriter.write(
        results.section(), new Printer(console.err(), console.columns(), (paint, text) -> text));
    console.err().println();
  }

  @Override
  public void onStart(TuneListener.Progress progress) {
    if (progress.runs() == 0) {
      return;
    }
    if (progress.version() == TuneListener.Version.EARLIER) {
      console.clearLive();
      console.err().println("running the baseline system");
    }
    start(progress.runs());
  }

  void start(int runs) {
    line = new BatchProgress(console, runs, "run", wallNanos);
    startNanos = wallNanos.getAsLong();
    loggedNanos = startNanos - LOG_INTERVAL_NANOS;
    line.show();
    log();
  }

  @Override
  public void onRun(TuningTrial finished, TuneListener.Progress progress) {
    if (progress.version() == TuneListener.Version.CURRENT && progress.done() < progress.runs()) {
      preview(progress.gaps().stream().map(MapText::progress).toList());
    }
    line.show(progress.done(), progress.runs(), finished.label());
    log();
  }

  @Override
  public void onStage(MapPreview results) {
    onStages(Stream.concat(stages.stream(), PreviewText.lines(results).stream()).toList());
  }

  /** Takes the lines about all stages so far. */
  void onStages(List<String> lines) {
    stages = lines;
    preview(List.of());
  }

  /** Shows the status of a tuning on a server. */
  void onStatus(int done, int runs, List<String> gaps) {
    preview(gaps);
    line.show(done, runs);
    log();
  }

  /** Prints the new results, unless the tuning is so short that its report will come quickly. */
  private void preview(List<String> gaps) {
    if (wallNanos.getAsLong() - startNanos < PREVIEW_DELAY_NANOS) {
      return;
    }
    while (shownStageLines < stages.size()) {
      console.clearLive();
      console.err().println(stages.get(shownStageLines++));
    }
    for (String gap : gaps) {
      if (shownGaps.add(gap)) {
        console.clearLive();
        console.err().println(gap);
      }
    }
  }

  private void log() {
    long now = wallNanos.getAsLong();
    if (!console.isLive() && now - loggedNanos >= LOG_INTERVAL_NANOS) {
      loggedNanos = now;
      console.err().println(line.text());
    }
  }
}
