package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.ExperimentDriver.MILLISECOND;
import static dev.skew.system.etcd.fidelity.ExperimentDriver.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.world.kv.Consistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * Experiment D: temporarily partitions some members, and measures the clients on both sides and the
 * recovery.
 */
final class PartitionTrial {

  private static final long OBSERVE_AFTER_HEAL_NANOS = 10_500 * MILLISECOND;
  private static final long MINORITY_TIMEOUT_NANOS = 2 * SECOND;
  private static final long MINORITY_PAUSE_NANOS = 100 * MILLISECOND;

  /** The driver stops sending to the minority this long before the heal. */
  private static final long MINORITY_STOPS_NANOS = 3 * SECOND;

  private static final long THREAD_START_NANOS = 700_000;

  private final ExperimentDriver driver;
  private final Bench bench;
  private final Partition experiment;
  private final SeriesBuilder series;
  private final List<String> failedPuts = new ArrayList<>();

  private long partitionNanos;
  private long healNanos = Long.MAX_VALUE;
  private List<Integer> minority = List.of();
  private int puts;
  private int threads;

  PartitionTrial(Bench bench, Partition experiment, SeriesBuilder series) {
    this.driver = new ExperimentDriver(bench);
    this.bench = bench;
    this.experiment = experiment;
    this.series = series;
  }

  void run() {
    int leader = driver.boot();
    Status start = leader < 0 ? null : bench.status(leader);
    if (start == null) {
      return;
    }
    minority = chooseMinority(leader);
    int writerMember = majorityFollower(leader);
    long durationNanos = Math.round(experiment.seconds() * SECOND);
    MajorityWriter writer = new MajorityWriter(bench, writerMember, series);
    partitionNanos = bench.nowNanos() + 2 * SECOND;
    writer.start(partitionNanos + durationNanos + OBSERVE_AFTER_HEAL_NANOS);
    bench.runUntil(partitionNanos);
    bench.partition(minority);
    minority.forEach(member -> startMinorityClients(member, durationNanos));
    driver.sleep(durationNanos);
    long termStart = start.term();
    Status majorityBefore = recordBeforeHeal(writerMember, termStart);
    long revision = majorityBefore.revision();
    recordRevisionGap(revision);
    bench.clearFaults();
    healNanos = bench.nowNanos();
    awaitCatchUp(revision);
    bench.runUntil(Math.max(bench.nowNanos(), healNanos + OBSERVE_AFTER_HEAL_NANOS));
    recordFromLogs();
    recordAfterHeal(writerMember, majorityBefore);
    writer.recordGaps(partitionNanos, healNanos);
  }

  private List<Integer> chooseMinority(int leader) {
    List<Integer> chosen = new ArrayList<>();
    if (experiment.leaderSide()) {
      chosen.add(leader);
    }
    while (chosen.size() < experiment.isolated()) {
      int member = driver.randomFollower(leader);
      if (!chosen.contains(member)) {
        chosen.add(member);
      }
    }
    return List.copyOf(chosen);
  }

  private int majorityFollower(int leader) {
    int member = driver.randomFollower(leader);
    while (minority.contains(member)) {
      member = driver.randomFollower(leader);
    }
    return member;
  }

  // ---- minority clients

  private void startMinorityClients(int member, long durationNanos) {
    long untilNanos = partitionNanos + durationNanos - MINORITY_STOPS_NANOS;
    startThread(
        () ->
            repeat(
                untilNanos,
                MINORITY_PAUSE_NANOS,
                next -> put(member, MINORITY_TIMEOUT_NANOS, next)));
    startThread(
        () ->
            repeat(
                untilNanos,
                MINORITY_PAUSE_NANOS,
                next -> linRead(member, MINORITY_TIMEOUT_NANOS, next)));
    startThread(() -> repeat(untilNanos, SECOND, next -> serialRead(member, next)));
    startThread(() -> put(member, 20 * SECOND, () -> {}));
    startThread(() -> linRead(member, 20 * SECOND, () -> {}));
    bench.schedule(
        partitionNanos + 5 * SECOND,
        () -> {
          put(member, 20_500 * MILLISECOND, () -> {});
          linRead(member, 20_500 * MILLISECOND, () -> {});
        });
  }

  /** The driver starts its client threads sequentially. */
  private void startThread(Runnable client) {
    bench.schedule(partitionNanos + threads++ * THREAD_START_NANOS, client);
  }

  /** One client request, which runs {@code then} after the reply. */
  private interface Request {
    void send(Runnable then);
  }

  /** Repeats a request, pausing after each reply. */
  private void repeat(long untilNanos, long pauseNanos, Request request) {
    if (bench.nowNanos() >= untilNanos) {
      return;
    }
    request.send(
        () ->
            bench.schedule(
                bench.nowNanos() + pauseNanos, () -> repeat(untilNanos, pauseNanos, request)));
  }

  private void put(int member, long timeoutNanos, Runnable then) {
    String key = "minority-" + puts++;
    bench.put(
        member,
        key,
        Connection.NEW,
        recordingCaller("put", timeoutNanos, then, reply -> recordIfFailed(key, reply)));
  }

  private void recordIfFailed(String key, Reply reply) {
    if (!reply.isOk()) {
      failedPuts.add(key);
    }
  }

  private void linRead(int member, long timeoutNanos, Runnable then) {
    bench.read(
        member,
        Consistency.LINEARIZABLE,
        Connection.NEW,
        recordingCaller("lin_read", timeoutNanos, then, reply -> {}));
  }

  private void serialRead(int member, Runnable then) {
    bench.read(
        member,
        Consistency.SERIALIZABLE,
        Connection.NEW,
        recordingCaller("serial_read", MINORITY_TIMEOUT_NANOS, then, reply -> {}));
  }

  private Caller recordingCaller(
      String operation, long timeoutNanos, Runnable then, Consumer<Reply> onReply) {
    return new Caller(
        timeoutNanos,
        reply -> {
          if (reply.endNanos() <= healNanos) {
            onReply.accept(reply);
            series.add(
                metric("minority", operation, timeoutNanos / 1e9, reply.status()),
                Series.Unit.MILLIS,
                reply.millis());
          }
          then.run();
        });
  }

  /** The metric name for one side's requests, as in {@link PartitionFiles}. */
  static String metric(String side, String operation, double timeoutSeconds, String status) {
    return side + " " + operation + " timeout=" + timeoutSeconds + "s: " + status;
  }

  // ---- measurements

  private Status recordBeforeHeal(int writerMember, long termStart) {
    Status majority = Objects.requireNonNull(bench.status(writerMember));
    recordCount("term_majority_before_heal_since_start", majority.term() - termStart);
    for (int member : minority.subList(0, 1)) {
      Status status = bench.status(member);
      if (status != null) {
        recordCount("term_minority_before_heal_since_start", status.term() - termStart);
      }
    }
    return majority;
  }

  private void recordRevisionGap(long revision) {
    Status status = bench.status(minority.get(0));
    if (status != null) {
      recordCount("revision_gap_at_heal", revision - status.revision());
    }
  }

  /** Polls each minority member until it sees a leader and has caught up. */
  private void awaitCatchUp(long revision) {
    boolean[] caughtUp = new boolean[bench.members()];
    boolean[] seesLeader = new boolean[bench.members()];
    LongSupplier remaining =
        () -> minority.stream().filter(member -> !caughtUp[member] || !seesLeader[member]).count();
    driver.pollUntil(
        () -> {
          for (int member : minority) {
            Status status = driver.poll(member);
            if (status == null) {
              continue;
            }
            if (!seesLeader[member] && status.leader() >= 0 && status.revision() < revision) {
              seesLeader[member] = true;
              recordMillis("minority_sees_leader_after_heal", driver.millisSince(healNanos));
            }
            if (!caughtUp[member] && status.revision() >= revision) {
              if (!seesLeader[member]) {
                seesLeader[member] = true;
                recordMillis("minority_sees_leader_after_heal", driver.millisSince(healNanos));
              }
              caughtUp[member] = true;
              recordMillis("catch_up_revision", driver.millisSince(healNanos));
            }
          }
          return remaining.getAsLong() == 0;
        },
        OBSERVE_AFTER_HEAL_NANOS);
  }

  private void recordFromLogs() {
    IntPredicate isIsolated = minority::contains;
    TrialLog during = TrialLog.since(bench, partitionNanos).until(healNanos);
    for (int member : minority) {
      TrialLog lost = during.of(m -> m == member).lostLeaders();
      if (!lost.isEmpty()) {
        recordMillis("minority_lost_leader_log", lost.firstMillis());
      }
    }
    TrialLog down = during.of(isIsolated).stepDowns();
    if (!down.isEmpty()) {
      recordMillis("old_leader_stepdown_log", down.firstMillis());
    }
    recordCount("campaigns_in_minority", during.of(isIsolated).campaigns().size());
    recordCount("prevote_rounds_in_minority", during.of(isIsolated).preVoteRounds().size());
    recordCount("campaigns_in_majority", during.of(isIsolated.negate()).campaigns().size());
    TrialLog after = TrialLog.since(bench, healNanos);
    TrialLog lost = after.of(isIsolated.negate()).lostLeaders();
    if (!lost.isEmpty()) {
      recordMillis("majority_lost_leader_after_heal_log", lost.firstMillis());
    }
    TrialLog elected = after.electedLeaders();
    if (!elected.isEmpty()) {
      recordMillis("new_leader_after_heal_log", elected.lastMillis());
    }
    recordCount("campaigns_after_heal", after.campaigns().size());
    recordCount("failed_campaigns_of_minority", after.of(isIsolated).campaigns().size());
  }

  private void recordAfterHeal(int writerMember, Status before) {
    Status after = bench.status(writerMember);
    if (after == null) {
      return;
    }
    recordCount("after_heal_term_delta_vs_majority", after.term() - before.term());
    recordCount("leader_changed_after_heal", after.leader() == before.leader() ? 0 : 1);
    int found = 0;
    for (String key : failedPuts) {
      found += after.keys().contains(key) ? 1 : 0;
    }
    recordCount("minority_puts_found_after_heal", found);
  }

  private void recordMillis(String metric, double value) {
    series.add(metric, Series.Unit.MILLIS, value);
  }

  private void recordCount(String metric, long value) {
    series.add(metric, Series.Unit.COUNT, (double) value);
  }
}
