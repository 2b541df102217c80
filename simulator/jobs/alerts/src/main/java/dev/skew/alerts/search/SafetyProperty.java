package dev.skew.alerts.search;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import java.util.List;

/**
 * Requires that invariants hold.
 *
 * @param expectations the scenario's expectations that name an invariant
 * @param invariants the invariants to check
 */
record SafetyProperty(List<String> expectations, List<Invariant> invariants)
    implements SearchProperty {

  @Override
  public List<PropertyViolation> violations(SearchTrial trial) {
    return trial.report().violations().stream()
        .map(ViolationReport::invariant)
        .distinct()
        .flatMap(label -> invariants.stream().filter(each -> each.label().equals(label)))
        .map(SafetyProperty::violation)
        .toList();
  }

  private static PropertyViolation violation(Invariant invariant) {
    return new PropertyViolation(
        invariant.meaning(), new YamlFlow().put("invariant", invariant.label()).toString());
  }

  /** Safety has no gradient, so only new behavior guides the search. */
  @Override
  public double closeness(SearchTrial trial) {
    return 0;
  }
}
