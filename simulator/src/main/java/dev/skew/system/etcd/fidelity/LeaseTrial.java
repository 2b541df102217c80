package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.ExperimentDriver.MILLISECOND;
import static dev.skew.system.etcd.fidelity.ExperimentDriver.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Leases;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;

/** Experiment F: leases are granted through a follower and left to expire. */
final class LeaseTrial {

  private static final long REQUEST_TIMEOUT_NANOS = 10 * SECOND;

  private final ExperimentDriver driver;
  private final Bench bench;
  private final Leases experiment;
  private final SeriesBuilder series;

  LeaseTrial(Bench bench, Leases experiment, SeriesBuilder series) {
    this.driver = new ExperimentDriver(bench);
    this.bench = bench;
    this.experiment = experiment;
    this.series = series;
  }

  void run() {
    int leader = driver.boot();
    if (leader < 0) {
      return;
    }
    int member = driver.randomFollower(leader);
    int leases = experiment.leases();
    long[] grantedNanos = new long[leases];
    double[] expiredNanos = new double[leases];
    long firstNanos = bench.nowNanos();
    long intervalNanos = Math.round(experiment.grantIntervalMillis() * MILLISECOND);
    for (int i = 0; i < leases; i++) {
      bench.runUntil(Math.max(bench.nowNanos(), firstNanos + i * intervalNanos));
      grantedNanos[i] = bench.nowNanos();
      grant(member, i + 1);
    }
    long crashNanos = 0;
    if (experiment.crashAfterMillis() > 0) {
      crashNanos = firstNanos + Math.round(experiment.crashAfterMillis() * MILLISECOND);
      bench.runUntil(Math.max(bench.nowNanos(), crashNanos));
      bench.crash(leader);
    }
    awaitExpiry(member, grantedNanos, expiredNanos);
    recordExpiry(grantedNanos, expiredNanos, crashNanos, leader);
  }

  /** Grants a lease and then attaches a key to it. */
  private void grant(int member, long lease) {
    driver.await(
        REQUEST_TIMEOUT_NANOS,
        caller -> bench.grantLease(member, lease, experiment.ttlSeconds(), caller));
    driver.await(
        REQUEST_TIMEOUT_NANOS, caller -> bench.putWithLease(member, key(lease), lease, caller));
  }

  private static String key(long lease) {
    return "lease-" + lease;
  }

  private void awaitExpiry(int member, long[] grantedNanos, double[] expiredNanos) {
    int[] remaining = {grantedNanos.length};
    long timeoutNanos = Math.round((experiment.ttlSeconds() * 3 + 20) * SECOND);
    driver.pollUntil(
        () -> {
          Status status = driver.poll(member);
          for (int i = 0; i < grantedNanos.length && status != null; i++) {
            if (expiredNanos[i] == 0 && !status.keys().contains(key(i + 1))) {
              expiredNanos[i] = bench.nowNanos();
              remaining[0]--;
            }
          }
          return remaining[0] == 0;
        },
        timeoutNanos);
  }

  private void recordExpiry(
      long[] grantedNanos, double[] expiredNanos, long crashNanos, int leader) {
    TrialLog elected =
        TrialLog.since(bench, crashNanos).of(member -> member != leader).electedLeaders();
    for (int i = 0; i < grantedNanos.length; i++) {
      if (expiredNanos[i] == 0) {
        continue;
      }
      series.add(
          "expiry_since_grant", Series.Unit.MILLIS, (expiredNanos[i] - grantedNanos[i]) / 1e6);
      if (crashNanos > 0 && !elected.isEmpty()) {
        series.add(
            "expiry_since_new_leader",
            Series.Unit.MILLIS,
            (expiredNanos[i] - elected.last().atNanos()) / 1e6);
      }
    }
  }
}
