package dev.skew.rehearse.search;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Requires that invariants hold.
 *
 * @param expectations the scenario's expectations that name an invariant
 * @param invariants the invariants to check
 */
record SafetyProperty(List<String> expectations, Set<String> invariants) implements SearchProperty {

  SafetyProperty {
    expectations = List.copyOf(expectations);
    invariants = Set.copyOf(invariants);
  }

  @Override
  public List<PropertyViolation> violations(SearchTrial trial) {
    List<PropertyViolation> violations = new ArrayList<>();
    for (ViolationReport each : trial.report().violations()) {
      PropertyViolation violation =
          new PropertyViolation(
              meaning(each.invariant()),
              new YamlFlow().put("invariant", each.invariant()).toString());
      if (invariants.contains(each.invariant()) && !violations.contains(violation)) {
        violations.add(violation);
      }
    }
    return violations;
  }

  private static String meaning(String label) {
    for (Invariant each : Invariant.values()) {
      if (each.label().equals(label)) {
        return each.meaning();
      }
    }
    return label;
  }

  /** Safety has no gradient, so only new behavior guides the search. */
  @Override
  public double closeness(SearchTrial trial) {
    return 0;
  }
}
