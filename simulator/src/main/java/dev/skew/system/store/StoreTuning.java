package dev.skew.system.store;

import static dev.skew.rehearse.tune.PlannedFault.once;
import static dev.skew.rehearse.tune.PlannedFault.sustained;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import java.util.Comparator;
import java.util.List;

/** How {@code skew tune} exercises the quorum store. */
interface StoreTuning extends TuningSupport {

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "store",
            sustained("store-node-down", "one of five nodes is down", "chaos node crash --nodes 1"),
            sustained(
                "store-quorum-loss",
                "three of five nodes are down",
                "chaos node crash --nodes majority"),
            sustained(
                "store-partition",
                "two nodes cannot reach the other three",
                "chaos network partition --nodes minority"),
            sustained(
                "store-slow-disk",
                "fsync takes 400ms on three nodes",
                "chaos node disk --fault slow --latency 400ms --nodes majority"),
            sustained(
                "store-packet-loss",
                "20% packet loss on the links of two nodes",
                "chaos network loss --probability 20% --nodes minority"),
            sustained(
                "store-byzantine",
                "one node falsifies half of its responses",
                "chaos node lie --probability 50% --nodes 1"),
            sustained(
                "store-compaction-throttled",
                "compaction is throttled to 16 B/s on one node",
                "chaos store throttle-compaction --throughput 16B --nodes 1"),
            sustained(
                "store-compaction-disabled",
                "automatic compaction is off on one node",
                "chaos store disable-compaction --nodes 1"),
            once("store-version-skew", "a rollout stops halfway", "chaos deploy --version mixed")));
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
                    "chaos deploy --version %s --pace %ds".formatted(next, pace)));
  }
}
