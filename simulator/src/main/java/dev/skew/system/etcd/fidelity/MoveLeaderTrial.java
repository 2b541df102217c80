package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.ExperimentDriver.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.List;

/**
 * Experiment G: transfers leadership to followers, to the leader itself and to an unreachable
 * member.
 */
final class MoveLeaderTrial {

  private static final long TIMEOUT_NANOS = 5 * SECOND;

  private final ExperimentDriver driver;
  private final Bench bench;
  private final SeriesBuilder series;

  MoveLeaderTrial(Bench bench, SeriesBuilder series) {
    this.driver = new ExperimentDriver(bench);
    this.bench = bench;
    this.series = series;
  }

  void run(int moves) {
    int leader = driver.boot();
    for (int i = 0; i < moves && leader >= 0; i++) {
      Reply reply = move(leader, driver.randomFollower(leader));
      recordReply("rpc", reply);
      leader = driver.settle();
    }
    if (leader < 0) {
      return;
    }
    recordReply("rpc_to_itself", move(leader, leader));
    int unreachable = driver.randomFollower(leader);
    bench.partition(List.of(unreachable));
    recordReply("rpc_to_unreachable", move(leader, unreachable));
    Status status = bench.status(leader);
    series.add(
        "leader_stays_after_failed_move",
        Series.Unit.COUNT,
        status != null && status.leader() == leader ? 1 : 0);
  }

  private void recordReply(String metric, Reply reply) {
    series.add(
        reply.isOk() ? metric : metric + " " + reply.status(), Series.Unit.MILLIS, reply.millis());
  }

  private Reply move(int from, int to) {
    return driver.await(TIMEOUT_NANOS, caller -> bench.moveLeader(from, to, caller));
  }
}
