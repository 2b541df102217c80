package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.ExperimentDriver.MILLISECOND;
import static dev.skew.system.etcd.fidelity.ExperimentDriver.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Block;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.world.kv.Consistency;

/** Experiments B, C and E: blocks of requests, one at a time, over one open connection. */
final class LatencyTrial {

  private static final long CLIENT_TIMEOUT_NANOS = 20 * SECOND;

  /** The driver's delay between a reply and its next request. */
  private static final long TURNAROUND_NANOS = 50_000;

  private final ExperimentDriver driver;
  private final Bench bench;
  private final SeriesBuilder series;
  private final int slowMember;

  /**
   * @param slowMember the member with slow links, or -1
   */
  LatencyTrial(Bench bench, SeriesBuilder series, int slowMember) {
    this.driver = new ExperimentDriver(bench);
    this.bench = bench;
    this.series = series;
    this.slowMember = slowMember;
  }

  /**
   * Sends as many requests as the recorded block, because a connection's history affects later
   * requests.
   *
   * @param slowLeads whether the slow member must be the leader
   */
  void run(Block block, boolean slowLeads) {
    int leader = driver.boot();
    if (slowMember >= 0 && leader >= 0 && slowLeads != (leader == slowMember)) {
      int from = leader;
      int to = slowLeads ? slowMember : (slowMember + 1) % bench.members();
      driver.await(CLIENT_TIMEOUT_NANOS, caller -> bench.moveLeader(from, to, caller));
      leader = driver.settle();
    }
    long startNanos = bench.nowNanos();
    if (leader >= 0) {
      send(block, leader);
    }
    TrialLog log = TrialLog.since(bench, startNanos);
    series.add("term_changes", Series.Unit.COUNT, log.campaigns().size());
  }

  private void send(Block block, int leader) {
    int member = memberFor(block.target(), leader);
    Status status = bench.status(member);
    if (status == null) {
      return;
    }
    long nextNanos = bench.nowNanos();
    long intervalNanos = Math.round(block.intervalMillis() * MILLISECOND);
    for (int i = 0; i < block.requests(); i++) {
      String key = "latency-" + i;
      Reply reply =
          driver.await(CLIENT_TIMEOUT_NANOS, caller -> sendRequest(block, member, key, caller));
      series.add(
          reply.isOk() ? block.metric() : block.metric() + " " + reply.status(),
          Series.Unit.MILLIS,
          reply.millis());
      nextNanos = Math.max(nextNanos + intervalNanos, bench.nowNanos() + TURNAROUND_NANOS);
      bench.runUntil(nextNanos);
    }
  }

  private void sendRequest(Block block, int member, String key, Caller caller) {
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
      default -> driver.randomFollower(leader);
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
