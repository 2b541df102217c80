package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import java.util.List;

/**
 * Experiment G: transfers leadership to followers, to the leader itself and to an unreachable
 * member.
 */
final class MoveLeaderTrial extends Trial {

  private static final long TIMEOUT_NANOS = 5 * SECOND;
  private static final int MOVES = 4;

  MoveLeaderTrial(Bench bench) {
    super(bench);
  }

  @Override
  void run() {
    int leader = boot();
    for (int i = 0; i < MOVES && leader >= 0; i++) {
      recordReply("rpc", move(leader, randomFollower(leader)));
      leader = settle();
    }
    if (leader < 0) {
      return;
    }
    recordReply("rpc_to_itself", move(leader, leader));
    int unreachable = randomFollower(leader);
    bench.partition(List.of(unreachable));
    recordReply("rpc_to_unreachable", move(leader, unreachable));
    Status status = bench.status(leader);
    series.addCount(
        "leader_stays_after_failed_move", status != null && status.leader() == leader ? 1 : 0);
  }

  private Reply move(int from, int to) {
    return await(TIMEOUT_NANOS, caller -> bench.moveLeader(from, to, caller));
  }
}
