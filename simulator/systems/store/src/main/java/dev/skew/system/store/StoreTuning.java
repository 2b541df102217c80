package dev.skew.system.store;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.fault.DeployFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** How {@code skew tune} exercises the quorum store. */
interface StoreTuning extends TuningSupport {

  @Override
  default String loadMetrics() {
    return "cassandra_(?!(up|down)_endpoint_count|keyspace_repairjobs).*";
  }

  @Override
  default String unweightedMetrics() {
    return "cassandra_(?!(up|down)_endpoint_count|keyspace_repairjobs|client).*";
  }

  @Override
  default List<PlannedSystem> plans() {
    return List.of(PlannedSystem.ofCatalog(this, "store"));
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    // A reboot would lose unsynced writes.
    return script.restart(step.at(), step.down(), step.node(), /* reboots= */ false);
  }

  @Override
  default void routineDeploy(RoutineScript script, List<Topology.Node> group) {
    int maxRestarts = RoutineScript.MAX_RESTARTS;
    long pace =
        Math.max(1, script.size(10, 60) * maxRestarts / Math.max(maxRestarts, group.size()));
    group.stream()
        .map(Topology.Node::version)
        .max(Comparator.naturalOrder())
        .flatMap(StoreSystem.releases(Names.of(script.scenario()))::after)
        .ifPresent(
            next ->
                script.add(
                    0,
                    group.size() * (pace + 10),
                    chaos(DeployFault.class)
                        .with("version", next.toString())
                        .with("pace", Duration.ofSeconds(pace))));
  }
}
