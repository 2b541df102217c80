package dev.skew.rehearse.search;

import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.ArrayList;
import java.util.List;

/**
 * What the scenario expects of a measure or of events, in each run.
 *
 * @param seconds how long runs last
 */
record ServicePromise(List<String> expectations, int seconds) implements Promise {

  ServicePromise {
    expectations = List.copyOf(expectations);
  }

  @Override
  public List<Breach> breaches(Trial trial) {
    List<Breach> breaches = new ArrayList<>();
    for (String each : expectations) {
      ExpectationResult result = trial.expected().get(each);
      if (result != null && result.failsTheRun() && !result.untested() && !trial.isStopped()) {
        breaches.add(new Breach(result.what(), each));
      }
    }
    return breaches;
  }

  @Override
  public double closeness(Trial trial) {
    return Math.min(1, trial.longestOutageSeconds() / seconds);
  }
}
