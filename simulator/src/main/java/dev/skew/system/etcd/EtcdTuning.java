package dev.skew.system.etcd;

import static dev.skew.rehearse.tune.PlannedFault.repeated;
import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.NodeFault.DiskTrouble.SLOW;
import static dev.skew.world.fault.NodeSelector.Group.FOLLOWER;
import static dev.skew.world.fault.NodeSelector.Group.LEADER;
import static dev.skew.world.fault.NodeSelector.Group.MAJORITY;
import static dev.skew.world.fault.NodeSelector.Group.MINORITY;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.system.etcd.etcdctl.EtcdAction.ExpireCertificate;
import dev.skew.system.etcd.etcdctl.EtcdAction.LoseData;
import dev.skew.system.etcd.etcdctl.EtcdAction.RunawayWriter;
import dev.skew.system.etcd.etcdctl.EtcdAction.Watchers;
import dev.skew.world.fault.NetworkFault.Delay;
import dev.skew.world.fault.NetworkFault.Loss;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.NodeFault.Disk;
import dev.skew.world.fault.NodeFault.Pause;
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
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "etcd",
            sustained(
                "etcd-member-down", "one of five members is down", chaos(Crash.class).on(FOLLOWER)),
            sustained(
                "etcd-quorum-loss",
                "three of five members are down",
                chaos(Crash.class).on(MAJORITY)),
            sustained(
                "etcd-partition",
                "two members cannot reach the other three",
                chaos(Partition.class).on(MINORITY)),
            repeated(
                "etcd-leader-flapping",
                "the leader freezes for 5s every minute",
                chaos(new Pause()).on(LEADER).lasting(Duration.ofSeconds(5)),
                "1m"),
            sustained(
                "etcd-slow-disk",
                "fsync takes 400ms on one follower",
                chaos(new Disk(SLOW, Duration.ofMillis(400))).on(FOLLOWER)),
            sustained(
                "etcd-very-slow-disk",
                "fsync takes 1.5s on one follower",
                chaos(Disk.class).with("fault", SLOW).with("latency", "1500ms").on(FOLLOWER)),
            sustained(
                "etcd-peer-latency",
                "200ms of latency on the peer links of one follower",
                chaos(Delay.class)
                    .with("latency", "200ms")
                    .on(FOLLOWER)
                    .with("peers", "role:etcd")),
            sustained(
                "etcd-packet-loss",
                "20% packet loss on the links of one follower",
                chaos(Loss.class).with("probability", "20%").on(FOLLOWER)),
            sustained(
                "etcd-runaway-writer",
                "a client writes large values until the database is full",
                chaos(new RunawayWriter(1 << 20))),
            sustained(
                "etcd-watch-storm",
                "50,000 more watchers connect",
                chaos(Watchers.class).with("count", 50_000)),
            sustained(
                "etcd-certificate-expired",
                "the certificate of one follower expires",
                chaos(ExpireCertificate.class).on(FOLLOWER)),
            PlannedFault.once(
                "etcd-data-lost",
                "one follower loses its data directory",
                chaos(new LoseData()).on(FOLLOWER))));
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
    return script.isFirstOccurrence() ? "leader" : script.anyOf(group);
  }
}
