package dev.skew.rehearse.run;

import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.world.check.CheckKind;
import java.util.List;
import java.util.stream.Stream;

/** Decides of which data stores a scenario expects linearizability. */
final class ExpectedLinearizability {

  private ExpectedLinearizability() {}

  /** Whether an expectation asks for a verdict on a workload target. */
  static boolean covers(String target, Cluster cluster) {
    Scenario scenario = cluster.scenario();
    return ModelFeature.LINEARIZABILITY_ON_REQUEST.isIn(scenario.model())
        && scenario.allExpectations().stream()
            .filter(each -> asksForVerdict(each, cluster))
            .anyMatch(each -> selects(each, target, cluster));
  }

  /** Without a workload, it means the stores that promise linearizability, if any has clients. */
  private static boolean selects(Expectation expectation, String target, Cluster cluster) {
    Scenario scenario = cluster.scenario();
    if (expectation.workload() != null) {
      return StoreUse.checkedTarget(expectation.workload(), scenario).orElse(target).equals(target);
    }
    List<String> promised =
        enforcing(cluster)
            .filter(store -> hasClients(store, scenario))
            .map(ExpectedLinearizability::targetOf)
            .toList();
    return promised.isEmpty() || promised.contains(target);
  }

  private static boolean hasClients(Deployment store, Scenario scenario) {
    return !StoreUse.of(store.system().name(), scenario).isEmpty()
        || scenario.workloads().stream()
            .anyMatch(each -> each.targetName().equals(targetOf(store)));
  }

  private static String targetOf(Deployment store) {
    return store.system().target().orElseThrow().name();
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
            && enforcing(cluster).findAny().isPresent();
    return !onlyTolerates;
  }

  /** The stores that are always checked for linearizability. */
  private static Stream<Deployment> enforcing(Cluster cluster) {
    return cluster.deployments().stream()
        .filter(each -> !each.members().isEmpty())
        .filter(
            each ->
                each.checks().stream()
                    .anyMatch(checks -> checks.options().includes(CheckKind.LINEARIZABILITY)));
  }
}
