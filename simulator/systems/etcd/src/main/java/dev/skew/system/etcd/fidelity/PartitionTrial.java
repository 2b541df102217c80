package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.world.kv.Consistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Experiment D: temporarily partitions some members, and measures the clients on both sides and the
 * recovery.
 */
final class PartitionTrial extends Trial {

  private static final long OBSERVE_AFTER_HEAL_NANOS = 10_500 * MILLISECOND;
  private static final long MINORITY_TIMEOUT_NANOS = 2 * SECOND;
  private static final long MINORITY_PAUSE_NANOS = 100 * MILLISECOND;

  /** The driver stops sending to the minority this long before the heal. */
  private static final long MINORITY_STOPS_NANOS = 3 * SECOND;

  private static final long THREAD_START_NANOS = 700_000;

  private final Partition experiment;
  private final List<String> failedPuts = new ArrayList<>();

  private long partitionNanos;
  private long healNanos = Long.MAX_VALUE;
  private List<Integer> minority = List.of();
  private int puts;
  private int threads;

  PartitionTrial(Bench bench, Partition experiment) {
    super(bench);
    this.experiment = experiment;
  }

  @Override
  void run() {
    int leader = boot();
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
    sleep(durationNanos);
    Status majorityBefore = recordBeforeHeal(writerMember, start.term());
    bench.clearFaults();
    healNanos = bench.nowNanos();
    awaitCatchUp(majorityBefore.revision());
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
      int member = randomFollower(leader);
      if (!chosen.contains(member)) {
        chosen.add(member);
      }
    }
    return List.copyOf(chosen);
  }

  private int majorityFollower(int leader) {
    int member = randomFollower(leader);
    while (minority.contains(member)) {
      member = randomFollower(leader);
    }
    return member;
  }

  // ---- minority clients

  private void startMinorityClients(int member, long durationNanos) {
    long untilNanos = partitionNanos + durationNanos - MINORITY_STOPS_NANOS;
    startLoop(untilNanos, MINORITY_PAUSE_NANOS, next -> put(member, MINORITY_TIMEOUT_NANOS, next));
    startLoop(
        untilNanos, MINORITY_PAUSE_NANOS, next -> linRead(member, MINORITY_TIMEOUT_NANOS, next));
    startLoop(untilNanos, SECOND, next -> serialRead(member, next));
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

  private void startLoop(long untilNanos, long pauseNanos, Request request) {
    startThread(() -> repeat(untilNanos, pauseNanos, request));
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
            series.addMillis(
                metric("minority", operation, timeoutNanos / 1e9, reply.status()), reply.millis());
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
    series.addCount("term_majority_before_heal_since_start", majority.term() - termStart);
    Status isolated = bench.status(minority.get(0));
    if (isolated != null) {
      series.addCount("term_minority_before_heal_since_start", isolated.term() - termStart);
      series.addCount("revision_gap_at_heal", majority.revision() - isolated.revision());
    }
    return majority;
  }

  /** Polls each minority member until it sees a leader and has caught up. */
  private void awaitCatchUp(long revision) {
    boolean[] caughtUp = new boolean[bench.members()];
    boolean[] seesLeader = new boolean[bench.members()];

    pollUntil(
        () -> {
          for (int member : minority) {
            Status status = poll(member);
            if (status == null) {
              continue;
            }
            boolean isCaughtUp = status.revision() >= revision;
            if (!seesLeader[member] && (status.leader() >= 0 || isCaughtUp)) {
              seesLeader[member] = true;
              series.addMillis("minority_sees_leader_after_heal", millisSince(healNanos));
            }
            if (!caughtUp[member] && isCaughtUp) {
              caughtUp[member] = true;
              series.addMillis("catch_up_revision", millisSince(healNanos));
            }
          }
          return minority.stream().allMatch(member -> caughtUp[member]);
        },
        OBSERVE_AFTER_HEAL_NANOS);
  }

  private void recordFromLogs() {
    IntPredicate isIsolated = minority::contains;
    TrialLog during = TrialLog.since(bench, partitionNanos).until(healNanos);
    for (int member : minority) {
      recordFirst("minority_lost_leader_log", during.of(m -> m == member).lostLeaders());
    }
    recordFirst("old_leader_stepdown_log", during.of(isIsolated).stepDowns());
    series.addCount("campaigns_in_minority", during.of(isIsolated).campaigns().size());
    series.addCount("prevote_rounds_in_minority", during.of(isIsolated).preVoteRounds().size());
    series.addCount("campaigns_in_majority", during.of(isIsolated.negate()).campaigns().size());
    TrialLog after = TrialLog.since(bench, healNanos);
    recordFirst("majority_lost_leader_after_heal_log", after.of(isIsolated.negate()).lostLeaders());
    TrialLog elected = after.electedLeaders();
    if (!elected.isEmpty()) {
      series.addMillis("new_leader_after_heal_log", elected.lastMillis());
    }
    series.addCount("campaigns_after_heal", after.campaigns().size());
    series.addCount("failed_campaigns_of_minority", after.of(isIsolated).campaigns().size());
  }

  private void recordFirst(String metric, TrialLog lines) {
    if (!lines.isEmpty()) {
      series.addMillis(metric, lines.firstMillis());
    }
  }

  private void recordAfterHeal(int writerMember, Status before) {
    Status after = bench.status(writerMember);
    if (after == null) {
      return;
    }
    series.addCount("after_heal_term_delta_vs_majority", after.term() - before.term());
    series.addCount("leader_changed_after_heal", after.leader() == before.leader() ? 0 : 1);
    series.addCount(
        "minority_puts_found_after_heal", failedPuts.stream().filter(after.hasKey()).count());
  }
}
