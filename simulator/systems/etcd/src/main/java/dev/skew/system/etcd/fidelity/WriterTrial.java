package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Failover.Mode;
import dev.skew.system.etcd.fidelity.Experiment.WriterTimeline;
import java.util.List;

/** Experiment G's time series: a writer, and the metrics at a scrape interval of one second. */
final class WriterTrial extends Trial {

  private static final long INTERVAL_NANOS = 100 * MILLISECOND;
  private static final long TIMEOUT_NANOS = SECOND;

  private final WriterTimeline experiment;
  private long endNanos;
  private int puts;
  private boolean scrapedWithoutLeader;

  WriterTrial(Bench bench, WriterTimeline experiment) {
    super(bench);
    this.experiment = experiment;
  }

  @Override
  void run() {
    int leader = boot();
    if (leader < 0) {
      return;
    }
    long faultNanos = bench.nowNanos() + Math.round(-experiment.fromSeconds() * SECOND);
    long recoveryNanos = faultNanos + Math.round(experiment.recoverAfterSeconds() * SECOND);
    endNanos = faultNanos + Math.round(experiment.toSeconds() * SECOND);
    put();
    bench.runUntil(faultNanos);
    if (experiment.mode() == Mode.CRASH) {
      bench.crash(leader);
    } else {
      bench.partition(List.of(leader));
    }
    scrape(leader, faultNanos + SECOND / 2, recoveryNanos);
    bench.runUntil(recoveryNanos);
    bench.clearFaults();
    bench.runUntil(Math.max(endNanos, recoveryNanos) + 2 * SECOND);
    recordMetrics(leader, faultNanos, recoveryNanos);
  }

  private void put() {
    if (bench.nowNanos() > endNanos) {
      return;
    }
    int member = puts++ % bench.members();
    bench.put(
        member,
        "writer-" + puts,
        Connection.NEW,
        new Caller(
            TIMEOUT_NANOS,
            reply -> {
              series.addMillis("writer put " + reply.status(), reply.millis());
              bench.schedule(
                  Math.max(reply.startNanos() + INTERVAL_NANOS, bench.nowNanos() + MILLISECOND),
                  this::put);
            }));
  }

  /** {@code etcd_server_has_leader} of the survivors, once a second. */
  private void scrape(int failed, long atNanos, long untilNanos) {
    if (atNanos > untilNanos) {
      return;
    }
    bench.schedule(
        Math.max(atNanos, bench.nowNanos()),
        () -> {
          for (int member = 0; member < bench.members(); member++) {
            Status status = bench.status(member);
            scrapedWithoutLeader |= member != failed && status != null && status.leader() < 0;
          }
          scrape(failed, atNanos + SECOND, untilNanos);
        });
  }

  /** {@code etcd_server_leader_changes_seen_total} counts new leaders, not losses. */
  private void recordMetrics(int failed, long faultNanos, long recoveryNanos) {
    series.addCount("scrapes_without_leader_among_survivors", scrapedWithoutLeader ? 1 : 0);
    if (experiment.mode() == Mode.CRASH) {
      series.addCount(
          "leader_changes_seen_since_restart",
          TrialLog.since(bench, recoveryNanos)
              .of(member -> member == failed)
              .newLeadersSeen()
              .size());
    }
    TrialLog survivor =
        TrialLog.since(bench, faultNanos)
            .until(recoveryNanos)
            .of(member -> member == (failed + 1) % bench.members());
    int losses = survivor.lostLeaders().size();
    int changes = survivor.newLeadersSeen().size();
    series.addCount("leader_losses_of_a_survivor", losses);
    series.addCount("leader_changes_of_a_survivor", changes);
  }
}
