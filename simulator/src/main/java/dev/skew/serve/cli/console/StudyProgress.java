package dev.skew.serve.cli.console;

import dev.skew.serve.result.Words;
import java.util.Locale;
import java.util.function.LongSupplier;

/** How far a study of recordings has come. Told of experiments by one thread or by several. */
public final class StudyProgress {

  private static final double NANOS_PER_SECOND = 1e9;

  private final Console console;
  private final int experiments;
  private final String noun;
  private final LongSupplier wallNanos;
  private final long beganNanos;
  private int done;

  public StudyProgress(Console console, int experiments, String noun, LongSupplier wallNanos) {
    this.console = console;
    this.experiments = experiments;
    this.noun = noun;
    this.wallNanos = wallNanos;
    this.beganNanos = wallNanos.getAsLong();
  }

  public synchronized void onDone(String experiment) {
    done++;
    console.live(text() + "  " + experiment);
  }

  public synchronized void show() {
    console.live(text());
  }

  /** Some experiments need another to compare with, which is run on top of those that were read. */
  public String text() {
    if (done > experiments) {
      return Words.count(experiments, noun) + " done, running controls";
    }
    double seconds = (wallNanos.getAsLong() - beganNanos) / NANOS_PER_SECOND;
    // The first runs include JIT warm-up and would inflate the estimate.
    String remaining =
        done == 0 || done < Math.min(experiments / 8, 20)
            ? ""
            : ", " + Words.waiting(seconds * (experiments - done) / done) + " left";
    return String.format(Locale.ROOT, "%,d of %,d %ss%s", done, experiments, noun, remaining);
  }
}
