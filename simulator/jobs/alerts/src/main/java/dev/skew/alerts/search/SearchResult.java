package dev.skew.alerts.search;

import java.util.List;

/**
 * The result of a search.
 *
 * @param runs schedules tried
 * @param failedRuns runs that violated a property
 * @param noise alerts that fire without a fault and did not count as pages
 * @param blind alerts that had no data in any run
 * @param findings most frequent first
 * @param coverage every fault variant, ordered by kind
 * @param pairs every pair of kinds
 * @param exposure what the faults did to the system
 * @param untried the faults that the search does not generate
 * @param warnings about the routing of pages, the assumptions of the scenario and undecided
 *     expectations
 * @param failure why the search fails even without findings; empty if it does not
 * @param undecided listed only for a system that reacts slowly
 */
public record SearchResult(
    String scenario,
    int runs,
    int failedRuns,
    List<String> noise,
    List<SilentAlert> blind,
    List<Finding> findings,
    List<FaultCoverage> coverage,
    List<PairCoverage> pairs,
    Exposure exposure,
    List<String> untried,
    List<String> warnings,
    String failure,
    List<UndecidedRun> undecided) {

  public boolean passed() {
    return findings.isEmpty() && failure.isEmpty();
  }
}
