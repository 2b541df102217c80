package dev.skew.alerts.report;

import dev.skew.alerts.threshold.HistoryStudy;
import dev.skew.alerts.threshold.Tally;
import dev.skew.alerts.trial.Score;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Checks requirements on the recorded history.
 *
 * @param isRouted whether notifications count instead of firing alerts
 */
record HistoryGate(HistoryStudy study, boolean isRouted) {

  /** Empty if the history says nothing about the requirement. */
  List<Requirement.RequirementResult> evaluate(Requirement requirement) {
    if (!study.hasTestedRule()) {
      return List.of();
    }
    Tally tally = counted(requirement);
    if (requirement.measure() == Requirement.Measure.FALSE_PAGES) {
      return List.of(
          requirement.result(
              " on the history", tally.falsePagesPerWeek(), tally.rateText() + " per week"));
    }
    if (tally.incidents() == 0) {
      return List.of();
    }
    if (requirement.measure() == Requirement.Measure.PRECISION) {
      int pages = tally.caught() + tally.falsePages();
      return List.of(
          requirement.result(
              " on the history", (double) tally.caught() / pages, tally.caught() + " of " + pages));
    }
    List<Double> delays = tally.catches().stream().map(Tally.Catch::seconds).sorted().toList();
    List<String> missed =
        study.incidents().stream()
            .filter(each -> !tally.hasCaught(each))
            .map(each -> "missed " + each.description())
            .toList();
    return List.of(
        requirement
            .evaluate("the recorded incidents", detection(delays, tally.incidents()))
            .explainedBy(missed));
  }

  private Tally counted(Requirement requirement) {
    if (requirement.measure() == Requirement.Measure.PAGE_RECALL) {
      return study.paged();
    }
    return isRouted ? study.notified() : study.fired();
  }

  private static Score.Detection detection(List<Double> sortedDelays, int total) {
    List<Double> delays = new ArrayList<>(sortedDelays);
    delays.addAll(Collections.nCopies(total - sortedDelays.size(), Double.POSITIVE_INFINITY));
    return new Score.Detection(delays, List.of(), sortedDelays.size());
  }
}
