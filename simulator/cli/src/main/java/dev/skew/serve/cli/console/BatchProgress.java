package dev.skew.serve.cli.console;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.result.DisplayText;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Shows the progress of a batch of experiments or runs. Updates may come from several threads. */
public final class BatchProgress {

  private static final double NANOS_PER_SECOND = 1e9;

  private final Console console;

  private final String noun;
  private final LongSupplier wallNanos;
  private final long startNanos;
  private int experiments;
  private int done;

  public BatchProgress(Console console, int experiments, String noun, LongSupplier wallNanos) {
    this.console = console;
    this.experiments = experiments;
    this.noun = noun;
    this.wallNanos = wallNanos;
    this.startNanos = wallNanos.getAsLong();
  }

  public synchronized void onDone(String experiment) {
    done++;
    console.live(text() + "  " + experiment);
  }

  /** Shows the counts of a batch that runs elsewhere. */
  public synchronized void show(int finished, int total) {
    done = finished;
    experiments = total;
    show();
  }

  /** Shows the progress, with the name of the experiment that finished last. */
  public synchronized void show(int finished, int total, String experiment) {
    done = finished;
    experiments = total;
    console.live(text() + "  " + experiment);
  }

  public synchronized void show() {
    console.live(text());
  }

  /** Control experiments run in addition to the counted ones. */
  public String text() {
    if (done > experiments) {
      return Sentences.count(experiments, noun) + " done, running controls";
    }
    double seconds = (wallNanos.getAsLong() - startNanos) / NANOS_PER_SECOND;
    // The first runs include JIT warm-up and would inflate the estimate.
    String remaining =
        done == 0 || done < Math.min(experiments / 8, 20)
            ? ""
            : ", " + DisplayText.roughDuration(seconds * (experiments - done) / done) + " left";
    return String.format(Locale.ROOT, "%,d of %,d %ss%s", done, experiments, noun, remaining);
  }
}
