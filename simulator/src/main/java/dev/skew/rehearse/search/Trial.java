package dev.skew.rehearse.search;

import dev.skew.rehearse.measure.Outage;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.List;
import java.util.Map;

/**
 * A run of the search, and what judges said of it.
 *
 * @param expected how each expectation was judged, by its text
 * @param alerts of the rules that watched it
 * @param paging who was paged, and why other alerts did not page
 */
record Trial(
    Schedule schedule,
    Report report,
    Map<String, ExpectationResult> expected,
    List<Outage> outages,
    AlertHistory alerts,
    Paging paging) {

  Trial {
    expected = Map.copyOf(expected);
    outages = List.copyOf(outages);
  }

  /** Whether a broken promise ended it, so that nothing else of it can be judged. */
  boolean isStopped() {
    return !report.violations().isEmpty()
        && report.violations().stream().anyMatch(each -> !each.lastEvents().isEmpty());
  }

  double longestOutageSeconds() {
    return outages.stream().mapToLong(Outage::nanos).max().orElse(0) / 1e9;
  }
}
