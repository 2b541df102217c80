package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Block;
import dev.skew.world.kv.Consistency;

/** Experiments B, C and E: blocks of requests, one at a time, over one open connection. */
final class LatencyTrial extends Trial {

  private static final long CLIENT_TIMEOUT_NANOS = 20 * SECOND;

  /** The driver's delay between a reply and its next request. */
  private static final long TURNAROUND_NANOS = 50_000;

  private final Block block;
  private final int slowMember;
  private final boolean slowLeads;

  /**
   * @param slowMember the member with slow links, or -1
   * @param slowLeads whether the slow member must be the leader
   */
  LatencyTrial(Bench bench, Block block, int slowMember, boolean slowLeads) {
    super(bench);
    this.block = block;
    this.slowMember = slowMember;
    this.slowLeads = slowLeads;
  }

  /** Sends as many requests as were recorded, because a connection's history affects later ones. */
  @Override
  void run() {
    int leader = boot();
    if (slowMember >= 0 && leader >= 0 && slowLeads != (leader == slowMember)) {
      int from = leader;
      int to = slowLeads ? slowMember : (slowMember + 1) % bench.members();
      await(CLIENT_TIMEOUT_NANOS, caller -> bench.moveLeader(from, to, caller));
      leader = settle();
    }
    long startNanos = bench.nowNanos();
    if (leader >= 0) {
      send(leader);
    }
    TrialLog log = TrialLog.since(bench, startNanos);
    series.addCount("term_changes", log.campaigns().size());
  }

  private void send(int leader) {
    int member = memberFor(block.target(), leader);
    Status status = bench.status(member);
    if (status == null) {
      return;
    }
    long nextNanos = bench.nowNanos();
    long intervalNanos = Math.round(block.intervalMillis() * MILLISECOND);
    for (int i = 0; i < block.requests(); i++) {
      String key = "latency-" + i;
      Reply reply = await(CLIENT_TIMEOUT_NANOS, caller -> sendRequest(member, key, caller));
      recordReply(block.metric(), reply);
      nextNanos = Math.max(nextNanos + intervalNanos, bench.nowNanos() + TURNAROUND_NANOS);
      bench.runUntil(nextNanos);
    }
  }

  private void sendRequest(int member, String key, Caller caller) {
    switch (block.operation()) {
      case "put" -> bench.put(member, key, Connection.KEPT, caller);
      case "lin_read" -> bench.read(member, Consistency.LINEARIZABLE, Connection.KEPT, caller);
      default -> bench.read(member, Consistency.SERIALIZABLE, Connection.KEPT, caller);
    }
  }

  private int memberFor(String target, int leader) {
    return switch (target) {
      case "leader" -> leader;
      case "slow_follower" -> slowMember;
      case "fast_follower" -> fastFollower(leader);
      default -> randomFollower(leader);
    };
  }

  private int fastFollower(int leader) {
    for (int member = 0; member < bench.members(); member++) {
      if (member != leader && member != slowMember) {
        return member;
      }
    }
    return leader;
  }
}
