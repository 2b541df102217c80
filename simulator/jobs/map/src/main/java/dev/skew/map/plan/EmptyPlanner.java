package dev.skew.map.plan;

import dev.skew.map.plan.UntestedRule.Cause;
import dev.skew.map.trial.AimedEvent;
import dev.skew.map.trial.Experiment;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** Plans no run, for rules that are judged on their history alone. */
final class EmptyPlanner implements Planner {
  private static final String REASON = "only the history was evaluated";

  private final IdentityHashMap<Rule.Alerting, UntestedRule> untested = new IdentityHashMap<>();

  EmptyPlanner(List<RuleSet> ruleSets) {
    for (RuleSet rules : ruleSets) {
      List<String> names = rules.names();
      for (int i = 0; i < names.size(); i++) {
        Rule.Alerting rule = rules.alerts().get(i);
        if (!rule.isHeartbeat()) {
          untested.put(rule, new UntestedRule(names.get(i), Cause.NO_SERIES, REASON));
        }
      }
    }
  }

  @Override
  public List<PlannedScenario> scenarios(List<String> named) {
    return List.of();
  }

  @Override
  public Experiment experiment(PlannedScenario planned) {
    throw new IllegalStateException("an empty plan has no scenario " + planned.name());
  }

  @Override
  public List<String> resolve(List<String> names, List<String> planned) {
    throw new IllegalStateException("an empty plan has no faults to select");
  }

  @Override
  public List<String> aimedAt(Rule.Alerting rule) {
    return List.of();
  }

  @Override
  public List<AimedEvent> eventsFor(Rule.Alerting rule) {
    return List.of();
  }

  @Override
  public List<String> defaultsFor(List<Rule.Alerting> rules) {
    return List.of();
  }

  @Override
  public Optional<UntestedRule> untested(Rule.Alerting rule, List<PlannedScenario> scenarios) {
    return Optional.ofNullable(untested.get(rule));
  }

  @Override
  public boolean isLeftOut(Rule.Alerting rule, String scenario, boolean isRoutine) {
    return true;
  }
}
