package dev.skew.system.etcd;

import static dev.skew.rehearse.tune.PlannedFault.repeated;
import static dev.skew.rehearse.tune.PlannedFault.sustained;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import java.util.List;

/** The faults and routine operations that {@code skew tune} runs against etcd. */
interface EtcdTuning extends TuningSupport {

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofServers(
            this,
            "etcd",
            sustained(
                "etcd-member-down",
                "one of five members is down",
                "chaos node crash --nodes follower"),
            sustained(
                "etcd-quorum-loss",
                "three of five members are down",
                "chaos node crash --nodes majority"),
            sustained(
                "etcd-partition",
                "two members cannot reach the other three",
                "chaos network partition --nodes minority"),
            repeated(
                "etcd-leader-flapping",
                "the leader freezes for 5s every minute",
                "chaos node pause --nodes leader --duration 5s",
                "1m"),
            sustained(
                "etcd-slow-disk",
                "fsync takes 400ms on one follower",
                "chaos node disk --fault slow --latency 400ms --nodes follower"),
            sustained(
                "etcd-very-slow-disk",
                "fsync takes 1.5s on one follower",
                "chaos node disk --fault slow --latency 1500ms --nodes follower"),
            sustained(
                "etcd-peer-latency",
                "200ms of latency on the peer links of one follower",
                "chaos network delay --latency 200ms --nodes follower --peers role:etcd"),
            sustained(
                "etcd-packet-loss",
                "20% packet loss on the links of one follower",
                "chaos network loss --probability 20% --nodes follower"),
            sustained(
                "etcd-runaway-writer",
                "a client writes large values until the database is full",
                "chaos etcd runaway-writer --rate 1MiB"),
            sustained(
                "etcd-watch-storm",
                "50,000 more watchers connect",
                "chaos etcd watchers --count 50000"),
            sustained(
                "etcd-certificate-expired",
                "the certificate of one follower expires",
                "chaos etcd expire-certificate --nodes follower"),
            PlannedFault.once(
                "etcd-data-lost",
                "one follower loses its data directory",
                "chaos etcd lose-data --nodes follower")));
  }

  @Override
  default int redundantSize() {
    return 3;
  }

  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    // Leadership moves to the member that has been up longest, so each member leads in turn.
    return step.isGraceful()
        ? script.add(step.at(), step.down(), "chaos raft step-down --down " + step.down() + "s")
        : TuningSupport.super.restart(script, step);
  }

  @Override
  default void transferLeader(RoutineScript script, List<Topology.Node> group) {
    script.add(0, 5, "chaos raft move-leader --to follower");
  }

  @Override
  default String pauseTarget(RoutineScript script, List<Topology.Node> group) {
    return script.isFirstOccurrence() ? "leader" : script.anyOf(group);
  }
}
