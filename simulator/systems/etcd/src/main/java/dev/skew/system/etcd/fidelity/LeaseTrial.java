package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Status;
import dev.skew.system.etcd.fidelity.Experiment.Leases;

/** Experiment F: leases are granted through a follower and left to expire. */
final class LeaseTrial extends Trial {

  private static final long REQUEST_TIMEOUT_NANOS = 10 * SECOND;

  private final Leases experiment;

  LeaseTrial(Bench bench, Leases experiment) {
    super(bench);
    this.experiment = experiment;
  }

  @Override
  void run() {
    int leader = boot();
    if (leader < 0) {
      return;
    }
    int member = randomFollower(leader);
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
    await(
        REQUEST_TIMEOUT_NANOS,
        caller -> bench.grantLease(member, lease, experiment.ttlSeconds(), caller));
    await(REQUEST_TIMEOUT_NANOS, caller -> bench.putWithLease(member, key(lease), lease, caller));
  }

  private static String key(long lease) {
    return "lease-" + lease;
  }

  private void awaitExpiry(int member, long[] grantedNanos, double[] expiredNanos) {
    int[] remaining = {grantedNanos.length};
    long timeoutNanos = Math.round((experiment.ttlSeconds() * 3 + 20) * SECOND);
    pollUntil(
        () -> {
          Status status = poll(member);
          for (int i = 0; i < grantedNanos.length && status != null; i++) {
            if (expiredNanos[i] == 0 && !status.hasKey().test(key(i + 1))) {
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
      series.addMillis("expiry_since_grant", (expiredNanos[i] - grantedNanos[i]) / 1e6);
      if (crashNanos > 0 && !elected.isEmpty()) {
        series.addMillis(
            "expiry_since_new_leader", (expiredNanos[i] - elected.last().atNanos()) / 1e6);
      }
    }
  }
}
