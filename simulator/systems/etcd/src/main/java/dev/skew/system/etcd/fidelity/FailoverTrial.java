package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.LogEntry;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Failover.Mode;
import dev.skew.world.kv.Consistency;
import dev.skew.world.network.Latency;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Experiment A: fails the leader, and measures the election and the old leader's return. */
final class FailoverTrial extends Trial {

  private static final long PROBE_INTERVAL_NANOS = 20 * MILLISECOND;
  private static final long PROBE_TIMEOUT_NANOS = 15 * SECOND;
  private static final long SERVING_TIMEOUT_NANOS = 10 * SECOND;
  private static final long ELECTION_WAIT_NANOS = 30 * SECOND;

  /**
   * A restarted member waits for the next heartbeat, so the phase of the restart matters. Most
   * recorded restarts lie within a third of a heartbeat interval: the driver must have waited a
   * fixed time after the election, which itself starts on a tick of the new leader.
   */
  private static final long RESTART_AFTER_NANOS = 3 * SECOND;

  /** The driver's overhead on top of that wait, fitted to the restarts without link delay. */
  private static final Latency DRIVER_OVERHEAD =
      Latency.lognormal(Duration.ofMillis(20), Duration.ofMillis(15));

  private final Mode mode;
  private final int trials;

  private int failed;
  private long faultNanos;
  private long termBefore;
  private @Nullable Reply firstPut;
  private @Nullable Reply putOnIsolated;
  private int probes;
  private boolean probing;

  FailoverTrial(Bench bench, Mode mode, int trials) {
    super(bench);
    this.mode = mode;
    this.trials = trials;
  }

  /** Boots a cluster and fails its leader repeatedly, as in the recordings. */
  @Override
  void run() {
    boot();
    for (int i = 0; i < trials; i++) {
      int leader = settle();
      if (leader < 0) {
        return;
      }
      trial(leader);
    }
  }

  private void trial(int leader) {
    Status before = bench.status(leader);
    if (before == null) {
      return;
    }
    failed = leader;
    termBefore = before.term();
    firstPut = null;
    putOnIsolated = null;
    probes = 0;
    probing = true;
    faultNanos = bench.nowNanos();
    fail();
    probe();
    int elected = awaitElection();
    if (elected < 0) {
      probing = false;
      bench.clearFaults();
      return;
    }
    pollUntil(() -> firstPut != null, PROBE_TIMEOUT_NANOS);
    Reply put = firstPut;
    if (put != null) {
      series.addMillis("first_put", (put.endNanos() - faultNanos) / 1e6);
    }
    readElectionFromLog();
    if (isPartitioned()) {
      awaitReturnOfIsolated(elected);
    } else if (mode == Mode.CRASH) {
      awaitRestart(elected);
    } else {
      awaitResume(elected);
    }
  }

  private void fail() {
    switch (mode) {
      case CRASH -> bench.crash(failed);
      case STOP -> bench.pause(failed);
      case ISOLATE, IFDOWN -> {
        bench.partition(List.of(failed));
        bench.put(
            failed,
            "isolated",
            Connection.NEW,
            new Caller(30 * SECOND, reply -> putOnIsolated = reply));
      }
    }
  }

  private boolean isPartitioned() {
    return mode == Mode.ISOLATE || mode == Mode.IFDOWN;
  }

  /** Sends puts to the survivors round-robin at a fixed rate, without waiting for replies. */
  private void probe() {
    if (!probing || firstPut != null) {
      return;
    }
    int survivors = bench.members() - 1;
    int choice = probes++ % survivors;
    int member = choice < failed ? choice : choice + 1;
    bench.put(
        member,
        "probe",
        Connection.NEW,
        new Caller(
            PROBE_TIMEOUT_NANOS,
            reply -> {
              if (reply.isOk() && firstPut == null && reply.startNanos() >= faultNanos) {
                firstPut = reply;
              }
            }));
    bench.schedule(bench.nowNanos() + PROBE_INTERVAL_NANOS, this::probe);
  }

  /** Polls the survivors until one shows a new leader and a higher term. */
  private int awaitElection() {
    int[] elected = {-1};
    boolean[] seen = new boolean[bench.members()];
    pollUntil(
        () -> {
          for (int member = 0; member < bench.members(); member++) {
            Status status = member == failed ? null : poll(member);
            seen[member] = status != null && isNewLeader(status);
            if (status != null && seen[member] && elected[0] < 0) {
              elected[0] = status.leader();
              series.addMillis("elected_poll", millisSince(faultNanos));
            }
          }
          return allSurvivors(seen);
        },
        ELECTION_WAIT_NANOS);
    if (elected[0] >= 0 && allSurvivors(seen)) {
      series.addMillis("all_survivors_know_leader", millisSince(faultNanos));
    }
    return elected[0];
  }

  private boolean isNewLeader(Status status) {
    return status.leader() >= 0 && status.leader() != failed && status.term() > termBefore;
  }

  private boolean allSurvivors(boolean[] seen) {
    for (int member = 0; member < seen.length; member++) {
      if (member != failed && !seen[member]) {
        return false;
      }
    }
    return true;
  }

  private void readElectionFromLog() {
    TrialLog survivors = TrialLog.since(bench, faultNanos).of(member -> member != failed);
    TrialLog campaigns = survivors.campaigns();
    TrialLog leaders = survivors.electedLeaders();
    if (campaigns.isEmpty() || leaders.isEmpty()) {
      return;
    }
    TrialLog rounds = campaigns.until(leaders.first().atNanos());
    series.addMillis("first_election_timeout", survivors.electionRounds().firstMillis());
    series.addMillis("first_campaign_log", campaigns.firstMillis());
    series.addCount("campaigns_until_leader", rounds.size());
    series.addCount(
        "lease_ignored_votes", survivors.ignoredVotes().until(leaders.first().atNanos()).size());
    series.addMillis("became_leader_log", leaders.firstMillis());
    series.addMillis(
        rounds.size() == 1 ? "one_round_election" : "several_rounds_election",
        leaders.firstMillis());
    if (rounds.size() == 1) {
      series.addMillis(
          "campaign_to_leader", (leaders.first().atNanos() - campaigns.first().atNanos()) / 1e6);
    }
  }

  private void awaitRestart(int elected) {
    sleep(RESTART_AFTER_NANOS + DRIVER_OVERHEAD.sampleNanos(bench.random().nextDouble()));
    long startNanos = bench.nowNanos();
    bench.clearFaults();
    if (awaitServing()) {
      series.addMillis("restart_to_serving", millisSince(startNanos));
    }
    recordDisruption("restart_term_delta", elected);
  }

  /**
   * Repeats a local read until it succeeds, because a running process may not serve clients yet.
   */
  private boolean awaitServing() {
    long untilNanos = bench.nowNanos() + SERVING_TIMEOUT_NANOS;
    while (bench.nowNanos() < untilNanos) {
      Reply reply =
          await(
              SERVING_TIMEOUT_NANOS,
              caller -> bench.read(failed, Consistency.SERIALIZABLE, Connection.NEW, caller));
      if (reply.isOk()) {
        return true;
      }
      sleep(2 * MILLISECOND);
    }
    return false;
  }

  private void awaitResume(int elected) {
    sleepBetween(0.5, 2);
    bench.clearFaults();
    recordDisruption("resume_term_delta", elected);
  }

  private void recordDisruption(String metric, int elected) {
    Status before = bench.status(elected);
    sleepBetween(2, 3);
    Status after = bench.status(elected);
    if (before != null && after != null) {
      series.addCount(metric, after.term() - before.term());
      series.addCount("leader_changed_after_return", after.leader() == elected ? 0 : 1);
    }
  }

  private void awaitReturnOfIsolated(int elected) {
    pollUntil(() -> putOnIsolated != null, 30 * SECOND);
    readStepDown();
    Reply put = putOnIsolated;
    if (put != null) {
      series.addMillis("put_on_isolated_leader", put.millis());
      series.addCount(
          put.status().equals(Gateway.TIMED_OUT)
              ? "put_on_isolated_timed_out"
              : "put_on_isolated_other",
          1);
    }
    sleepBetween(0.5, 2);
    recordHiddenTerm();
    Status before = bench.status(elected);
    bench.clearFaults();
    long healNanos = bench.nowNanos();
    boolean seesLeader =
        pollUntil(
            () -> {
              Status status = poll(failed);
              return status != null && status.leader() >= 0;
            },
            30 * SECOND);
    if (seesLeader) {
      series.addMillis("rejoin_old_leader_sees_leader", millisSince(healNanos));
    }
    sleep(2 * SECOND);
    Status after = bench.status(failed);
    if (before != null && after != null) {
      series.addCount("rejoin_term_delta", after.term() - before.term());
      series.addCount("leader_changed_after_return", after.leader() == before.leader() ? 0 : 1);
    }
  }

  /**
   * Derives the polled step-down time of the isolated leader from its log, adding the wait for the
   * next poll.
   */
  private void readStepDown() {
    TrialLog own = TrialLog.since(bench, faultNanos).of(member -> member == failed);
    TrialLog down = own.stepDowns();
    TrialLog others =
        TrialLog.since(bench, faultNanos).of(member -> member != failed).electedLeaders();
    if (down.isEmpty()) {
      return;
    }
    LogEntry first = down.first();
    double pollMillis = 12 * bench.random().nextDouble();
    series.addMillis("old_leader_stepdown_poll", (first.atNanos() - faultNanos) / 1e6 + pollMillis);
    if (!others.isEmpty()) {
      series.addMillis("two_leaders_overlap", (first.atNanos() - others.first().atNanos()) / 1e6);
    }
  }

  private void recordHiddenTerm() {
    Status status = bench.status(failed);
    if (status != null) {
      series.addCount("isolated_term_shown_above_start", status.term() - termBefore);
      series.addCount("isolated_term_hidden_above_start", status.raftTerm() - termBefore);
    }
  }
}
