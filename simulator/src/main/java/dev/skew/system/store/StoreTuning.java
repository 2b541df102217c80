package dev.skew.system.store;

import static dev.skew.rehearse.tune.PlannedFault.once;
import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.NodeFault.DiskTrouble.SLOW;
import static dev.skew.world.fault.NodeSelector.Group.MAJORITY;
import static dev.skew.world.fault.NodeSelector.Group.MINORITY;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.system.store.StorageFault.DisableCompaction;
import dev.skew.system.store.StorageFault.ThrottleCompaction;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.NetworkFault.Loss;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.NodeFault.Disk;
import dev.skew.world.fault.NodeFault.Lie;
import dev.skew.world.fault.NodeSelector.Count;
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
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "store",
            sustained(
                "store-node-down",
                "one of five nodes is down",
                chaos(Crash.class).on(new Count(1))),
            sustained(
                "store-quorum-loss",
                "three of five nodes are down",
                chaos(Crash.class).on(MAJORITY)),
            sustained(
                "store-partition",
                "two nodes cannot reach the other three",
                chaos(Partition.class).on(MINORITY)),
            sustained(
                "store-slow-disk",
                "fsync takes 400ms on three nodes",
                chaos(new Disk(SLOW, Duration.ofMillis(400))).on(MAJORITY)),
            sustained(
                "store-packet-loss",
                "20% packet loss on the links of two nodes",
                chaos(Loss.class).with("probability", "20%").on(MINORITY)),
            sustained(
                "store-byzantine",
                "one node falsifies half of its responses",
                chaos(Lie.class).with("probability", "50%").on(new Count(1))),
            sustained(
                "store-compaction-throttled",
                "compaction is throttled to 16 B/s on one node",
                chaos(new ThrottleCompaction(16)).on(new Count(1))),
            sustained(
                "store-compaction-disabled",
                "automatic compaction is off on one node",
                chaos(new DisableCompaction()).on(new Count(1))),
            once(
                "store-version-skew",
                "a rollout stops halfway",
                chaos(DeployFault.class).with("version", "mixed"))));
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    // A reboot would lose unsynced writes.
    return script.restart(step.at(), step.down(), step.node(), false);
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
