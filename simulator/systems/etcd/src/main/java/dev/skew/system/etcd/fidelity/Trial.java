package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The steps of an experiment, and what all share: waiting for a leader, polling and sleeping. */
abstract class Trial {

  /** The pause between two rounds of status calls. */
  private static final long POLL_PAUSE_NANOS = 10 * MILLISECOND;

  /** The duration of a status call, which is the gateway's cost without consensus. */
  private static final long STATUS_CALL_NANOS = 700_000L;

  private static final long SETTLE_TIMEOUT_NANOS = 60 * SECOND;

  final Bench bench;
  final SeriesBuilder series = new SeriesBuilder();

  Trial(Bench bench) {
    this.bench = bench;
  }

  abstract void run();

  Observations observe() {
    run();
    return new Observations(series.build(), bench.events());
  }

  /** Records the latency of a request. A failure has a series of its own. */
  void recordReply(String metric, Reply reply) {
    series.addMillis(reply.isOk() ? metric : metric + " " + reply.status(), reply.millis());
  }

  double millisSince(long fromNanos) {
    return (bench.nowNanos() - fromNanos) / 1e6;
  }

  void sleep(long nanos) {
    bench.runUntil(bench.nowNanos() + nanos);
  }

  /** Sleeps a whole number of microseconds between the bounds. */
  void sleepBetween(double minSeconds, double maxSeconds) {
    double seconds = minSeconds + (maxSeconds - minSeconds) * bench.random().nextDouble();
    sleep(Math.round(seconds * 1e6) * 1_000);
  }

  /** Waits until the cluster has booted and its network is ready, and returns the leader. */
  int boot() {
    bench.runUntil(ExperimentScenario.NETWORK_READY_NANOS);
    return settle();
  }

  /** Waits until all responsive members agree on a leader, then for a random extra time. */
  int settle() {
    pollUntil(() -> agreedLeader() >= 0, SETTLE_TIMEOUT_NANOS);
    sleepBetween(2, 3);
    if (agreedLeader() < 0) {
      pollUntil(() -> agreedLeader() >= 0, SETTLE_TIMEOUT_NANOS);
    }
    return agreedLeader();
  }

  /** The leader on which all responsive members agree, or -1. */
  int agreedLeader() {
    int leader = -1;
    for (int member = 0; member < bench.members(); member++) {
      Status status = bench.status(member);
      if (status == null) {
        continue;
      }
      if (status.leader() < 0 || (leader >= 0 && status.leader() != leader)) {
        return -1;
      }
      leader = status.leader();
    }
    return leader;
  }

  /** Makes one status call, which takes time even if the member does not respond. */
  @Nullable Status poll(int member) {
    Status status = bench.status(member);
    sleep(STATUS_CALL_NANOS);
    return status;
  }

  /**
   * Polls until a condition holds.
   *
   * @param condition makes its own status calls, which advance the time
   * @return false on timeout
   */
  boolean pollUntil(BooleanSupplier condition, long timeoutNanos) {
    long deadlineNanos = bench.nowNanos() + timeoutNanos;
    while (bench.nowNanos() <= deadlineNanos) {
      if (condition.getAsBoolean()) {
        return true;
      }
      sleep(POLL_PAUSE_NANOS);
    }
    return false;
  }

  /** Sends one request and waits for its reply or its timeout. */
  Reply await(long timeoutNanos, Consumer<Caller> request) {
    Reply[] result = new Reply[1];
    request.accept(new Caller(timeoutNanos, reply -> result[0] = reply));
    bench.runUntilCondition(() -> result[0] != null, bench.nowNanos() + 2 * timeoutNanos);
    return Objects.requireNonNull(result[0], "a request ends with a reply or its timeout");
  }

  int randomFollower(int leader) {
    int choice = bench.random().nextInt(bench.members() - 1);
    return choice < leader ? choice : choice + 1;
  }
}
