package dev.skew.rehearse.measure;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.monitor.Caveat;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.LedgerSource;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** Says which servers a measure of lag or convergence leaves out, because they are not running. */
final class StoppedReplicas {

  private static final int MAX_LISTED = 3;

  private StoppedReplicas() {}

  static boolean areLeftOutOf(MeasureType measure, Scenario scenario) {
    return ModelFeature.EVIDENCE_FOR_RESULTS.isIn(scenario.model())
        && (measure == Measure.REPLICA_LAG_MAX
            || measure == Measure.REPLICA_LAG_P99
            || measure == Measure.CONVERGENCE_TIME);
  }

  /** The caveat for the first store in scope that has a stopped server now. */
  static Optional<Caveat> caveat(WorkloadScope scope, Cluster cluster) {
    return MeterFactory.systemsIn(scope, cluster).stream()
        .filter(system -> system instanceof LedgerSource && system.members().size() > 1)
        .flatMap(store -> caveat(store.members(), cluster).stream())
        .findFirst();
  }

  private static Optional<Caveat> caveat(List<NodeId> servers, Cluster cluster) {
    List<String> stopped =
        servers.stream().filter(each -> !cluster.isUp(each)).map(NodeId::name).toList();
    if (stopped.isEmpty()) {
      return Optional.empty();
    }
    String names = Listing.of(stopped, MAX_LISTED);
    boolean hasReplica = servers.size() - stopped.size() > 1;
    return Optional.of(
        hasReplica
            ? Caveat.note("without " + names + ", which had stopped")
            : Caveat.inconclusive(
                "no replica was left to measure, because " + names + " had stopped",
                "start the server again, or end the window earlier"));
  }
}
