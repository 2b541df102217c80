package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;
import java.util.List;

/**
 * The cluster's outcome in a drill. Times are measured from the start of a fault, are the maximum
 * over all faults, and are infinite for never.
 *
 * @param mitigateSeconds the time until requests were reliably served again
 * @param resolveSeconds the time until no problem remained
 * @param remaining the problems at the end
 */
public record DrillOutcome(
    Exercise exercise,
    double mitigateSeconds,
    double resolveSeconds,
    List<String> remaining,
    Harm harm) {

  /** The kind of drill. */
  public enum Exercise implements Keyword {
    /** At least one fault lasts until it is repaired. */
    RECOVERY,
    /** Every fault heals by itself. */
    DETECTION,
    /** No fault occurs. */
    QUIET
  }

  /** A line of a scorecard. */
  public record Figure(String label, String value) {}

  public DrillOutcome {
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
                : formatTime(mitigateSeconds, "mitigated")),
        new Figure("Time to resolve", formatTime(resolveSeconds, "resolved")));
  }

  private static String formatTime(double seconds, String goal) {
    return Double.isFinite(seconds) ? Scorer.formatSeconds(seconds) : "not " + goal;
  }
}
