package dev.skew.alerts.trial;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.List;

/**
 * A routine event of a catalog on one target of a scenario.
 *
 * @param fault its command and description there
 * @param rules the alerts that its run evaluates
 */
public record AimedEvent(
    String scenario, CatalogEvent source, PlannedFault fault, List<Rule.Alerting> rules) {

  public AimedEvent with(List<Rule.Alerting> held) {
    return new AimedEvent(scenario, source, fault, List.copyOf(held));
  }

  /** Two versions of a file can have equal alerts, which are then held to the same events. */
  public boolean holds(Rule.Alerting rule) {
    return rules.contains(rule);
  }
}
