package dev.skew.serve.job;

import dev.skew.alerts.advice.Tuner.Setup;
import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.report.Gate;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The inputs of a tuning job.
 *
 * @param requestJson the request without credentials, as JSON
 * @param plan empty if the request named a scenario
 * @param scenarioTexts the file of each scenario, by name
 */
public record TuningOrder(
    String requestJson,
    Model model,
    MonitoringProfile profile,
    MonitoringSetup monitoring,
    Setup setup,
    Gate gate,
    Optional<TuningPlan> plan,
    Map<String, String> scenarioTexts) {

  public TuningOrder {
    scenarioTexts = Map.copyOf(scenarioTexts);
  }

  String scenarioNames() {
    return setup.experiments().stream()
        .map(each -> each.scenario().name())
        .collect(Collectors.joining(", "));
  }

  boolean hasSystem() {
    return plan.filter(TuningPlan::hasSystem).isPresent();
  }

  long seeds() {
    return setup.seeds().last() - setup.seeds().first() + 1;
  }
}
