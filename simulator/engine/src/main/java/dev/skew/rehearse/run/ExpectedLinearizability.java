package dev.skew.rehearse.run;

import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.CheckKind;

/** Decides of which data stores a scenario expects linearizability. */
final class ExpectedLinearizability {

  private ExpectedLinearizability() {}

  /** Whether an expectation asks for a verdict on a workload target. */
  static boolean covers(String target, Cluster cluster) {
    Scenario scenario = cluster.scenario();
    return ModelFeature.LINEARIZABILITY_OF_ANY_STORE.isIn(scenario.model())
        && scenario.allExpectations().stream()
            .filter(each -> asksForVerdict(each, cluster))
            .map(each -> StoreUse.checkedTarget(each.workload(), scenario))
            .anyMatch(selected -> selected.orElse(target).equals(target));
  }

  private static boolean asksForVerdict(Expectation expectation, Cluster cluster) {
    if (!(expectation.probe() instanceof Probe.OfInvariant probe)
        || probe.invariant() != Invariant.LINEARIZABILITY
        || expectation.equals(DrillTraffic.open(Invariant.LINEARIZABILITY))) {
      return false;
    }
    // Drafts and drills have such an expectation so that an enforced check does not stop them.
    boolean onlyTolerates =
        probe.verdict() == Expectation.Verdict.OPEN
            && expectation.workload() == null
            && isEnforcedAnywhere(cluster);
    return !onlyTolerates;
  }

  private static boolean isEnforcedAnywhere(Cluster cluster) {
    return cluster.deployments().stream()
        .filter(each -> !each.members().isEmpty())
        .flatMap(each -> each.checks().stream())
        .anyMatch(each -> each.options().includes(CheckKind.LINEARIZABILITY));
  }
}
