package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.simulation.Omission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's outcome in a drill. Times are measured from the start of a fault, or in a course
 * drill from the page. They are the maximum over all faults, and infinite for never.
 *
 * @param mitigateSeconds the time until requests were reliably served again
 * @param resolveSeconds the time until no problem remained
 * @param remaining the problems at the end
 * @param paging empty outside a course, and if no fault occurred
 * @param lostWrites empty before model 7
 * @param omissions the steps of a careful repair that the responders left out, in time order
 */
public record DrillOutcome(
    Exercise exercise,
    double mitigateSeconds,
    double resolveSeconds,
    List<String> remaining,
    Harm harm,
    Optional<Paging> paging,
    Optional<LostWrites> lostWrites,
    List<Omission> omissions) {

  /** The kind of drill. */
  public enum Exercise implements Keyword {
    /** At least one fault lasts until it is repaired. */
    RECOVERY,
    /** Every fault heals by itself. */
    DETECTION,
    /** No fault occurs. */
    QUIET
  }

  /**
   * The result of the alerts, which does not affect the medal.
   *
   * @param alert the name of the first that paged; empty if none did in time
   * @param seconds the time from the start of the first fault to that page or the call from
   *     support; infinite if there was neither
   */
  public record Paging(String alert, double seconds) {

    String text() {
      if (!alert.isEmpty()) {
        return "%s (%s)".formatted(Scorer.formatSeconds(seconds), alert);
      }
      return Double.isFinite(seconds)
          ? "no alert paged; support called after " + Scorer.formatSeconds(seconds)
          : "no alert had paged when the incident or the drill ended";
    }
  }

  /** A line of a scorecard. */
  public record Figure(String label, String value) {}

  public DrillOutcome {
    remaining = List.copyOf(remaining);
    omissions = List.copyOf(omissions);
  }

  public boolean isResolved() {
    return Double.isFinite(resolveSeconds) && remaining.isEmpty();
  }

  /** The kind of exercise and its times, as reports show them. */
  public List<Figure> figures() {
    if (exercise == Exercise.QUIET) {
      return List.of();
    }
    List<Figure> figures = new ArrayList<>();
    figures.add(
        new Figure(
            "Exercise",
            exercise == Exercise.RECOVERY ? "recovery" : "detection (every fault heals alone)"));
    paging.ifPresent(each -> figures.add(new Figure("Time to page", each.text())));
    String served =
        paging.isPresent()
            ? "requests were being served already"
            : "requests were served throughout";
    figures.add(
        new Figure(
            "Time to mitigate",
            mitigateSeconds == 0 ? served : formatTime(mitigateSeconds, "mitigated")));
    figures.add(new Figure("Time to resolve", formatTime(resolveSeconds, "resolved")));
    return figures;
  }

  private static String formatTime(double seconds, String goal) {
    return Double.isFinite(seconds) ? Scorer.formatSeconds(seconds) : "not " + goal;
  }
}
