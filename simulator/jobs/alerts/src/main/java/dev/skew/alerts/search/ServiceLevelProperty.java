package dev.skew.alerts.search;

import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Requires the scenario's expectations on measures and events in every run.
 *
 * @param seconds the length of a run
 */
record ServiceLevelProperty(List<String> expectations, int seconds) implements SearchProperty {

  @Override
  public List<PropertyViolation> violations(SearchTrial trial) {
    List<PropertyViolation> violations = new ArrayList<>();
    for (String each : expectations) {
      ExpectationResult result = trial.expectationResults().get(each);
      if (result != null && result.failsTheRun() && !result.untested() && !trial.isStopped()) {
        violations.add(new PropertyViolation(result.what(), each));
      }
    }
    return violations;
  }

  @Override
  public double closeness(SearchTrial trial) {
    return Math.min(1, trial.longestOutageSeconds() / seconds);
  }
}
