package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;
import java.util.List;

/**
 * What became of the cluster in a drill. Times count from the start of a fault, are the longest of
 * all faults, and are infinite for never.
 *
 * @param mitigateSeconds until users were served again, for good
 * @param resolveSeconds until nothing was wrong any more, for good
 * @param remaining what was still wrong at the end
 */
public record Outcome(
    Exercise exercise,
    double mitigateSeconds,
    double resolveSeconds,
    List<String> remaining,
    Harm harm) {

  /** What a drill trains. */
  public enum Exercise implements Keyword {
    /** Some fault lasts until it is repaired. */
    RECOVERY,
    /** Every fault heals alone. */
    DETECTION,
    /** No fault occurs. */
    QUIET
  }

  /** A line of a scorecard. */
  public record Figure(String label, String value) {}

  public Outcome {
    remaining = List.copyOf(remaining);
  }

  public boolean isResolved() {
    return Double.isFinite(resolveSeconds) && remaining.isEmpty();
  }

  /** The kind of exercise and its times, as reports show them. */
  public List<Figure> figures() {
    if (exercise == Exercise.QUIET) {
      return List.of();
    }
    return List.of(
        new Figure(
            "Exercise",
            exercise == Exercise.RECOVERY ? "recovery" : "detection (every fault heals alone)"),
        new Figure(
            "Time to mitigate",
            mitigateSeconds == 0
                ? "requests were served throughout"
                : time(mitigateSeconds, "mitigated")),
        new Figure("Time to resolve", time(resolveSeconds, "resolved")));
  }

  private static String time(double seconds, String goal) {
    return Double.isFinite(seconds) ? Scorer.words(seconds) : "not " + goal;
  }
}
