package dev.skew.system.etcd;

import static dev.skew.world.fault.NodeSelector.Group.FOLLOWER;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.LeaderWarnings;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.fault.RaftAct;
import dev.skew.world.fault.RaftAct.MoveLeader;
import java.time.Duration;
import java.util.List;

/** The faults and routine operations that {@code skew tune} runs against etcd. */
interface EtcdTuning extends TuningSupport {

  @Override
  default String loadMetrics() {
    return "grpc_server_.*|etcd_(debugging_)?mvcc_.*|etcd_.*_bytes_total"
        + "|etcd_server_(proposals|slow|read_indexes)_.*|etcd_disk_.*_(count|sum)";
  }

  @Override
  default String unweightedMetrics() {
    return "etcd_(debugging_)?mvcc_(db_.*|.*_revision|(keys|.*events|slow_watcher)_total)"
        + "|etcd_(disk|network_peer)_.*_bytes_total|etcd_disk_.*_(count|sum)"
        + "|etcd_server_(proposals_(?!failed)|slow_|read_indexes_).*";
  }

  @Override
  default List<PlannedSystem> plans() {
    return List.of(PlannedSystem.ofCatalog(this, "etcd"));
  }

  @Override
  default int redundantSize() {
    return 3;
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    // Leadership moves to the member that has been up longest, so each member leads in turn.
    return step.isGraceful()
        ? script.add(
            step.at(), step.down(), chaos(new RaftAct.StepDown(Duration.ofSeconds(step.down()))))
        : TuningSupport.super.restart(script, step);
  }

  @Override
  default void transferLeader(RoutineScript script, List<Topology.Node> group) {
    script.add(0, 5, chaos(new MoveLeader()).on(FOLLOWER));
  }

  @Override
  default String pauseTarget(RoutineScript script, List<Topology.Node> group) {
    String leader =
        LeaderWarnings.needsRole(script.scenario()) ? "leader/role:" + EtcdSystem.ROLE : "leader";
    return script.isFirstOccurrence() ? leader : script.anyOf(group);
  }
}
