package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.Evidence.max;
import static dev.skew.system.etcd.fidelity.Evidence.median;

import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Latency;
import dev.skew.system.etcd.fidelity.Experiment.SlowMember;
import java.util.Arrays;
import java.util.Locale;

/** Checks the behaviors that concern request latency. */
record LatencyBehaviors(Evidence evidence) {

  /**
   * Each setup was recorded once, without a leader change; a single recording would probably miss
   * elections that occur in up to 1 run in 20.
   */
  private static final double MIN_STABLE_RUN_FRACTION = 0.95;

  void check() {
    delaysAddUp();
    quorumHidesLoss();
    slowMember();
  }

  private void delaysAddUp() {
    boolean all = true;
    int cells = 0;
    StringBuilder overheads = new StringBuilder();
    for (Latency experiment : evidence.experiments(Latency.class)) {
      Cluster cluster = experiment.cluster();
      if (cluster.lossRatio() > 0 || cluster.oneWayMillis() == 0) {
        continue;
      }
      double delay = cluster.oneWayMillis();
      Observations observed = evidence.of(experiment);
      double leader = overhead(observed, "put leader", 2 * delay);
      double follower = overhead(observed, "put follower", 4 * delay);
      double read = overhead(observed, "lin_read leader", 2 * delay);
      double remoteRead = overhead(observed, "lin_read follower", 4 * delay);
      double local = overhead(observed, "serial_read follower", 0);
      all &=
          isWithin(leader, 3)
              && isWithin(follower, 4)
              && isWithin(read, 3)
              && isWithin(remoteRead, 4);
      all &= isWithin(local, 2);
      cells++;
      overheads.append(
          String.format(
              Locale.ROOT,
              "%d nodes %.0f ms: %s %s %s %s %s; ",
              cluster.nodes(),
              delay,
              tenths(leader),
              tenths(follower),
              tenths(read),
              tenths(remoteRead),
              tenths(local)));
    }
    if (cells > 0) {
      evidence.conclude(
          5,
          "a put takes two one-way delays plus 1 to 2.5 ms through the leader, four "
              + "plus 2 to 3.5 ms through a follower; linearizable reads skip the disk write;"
              + " serializable reads are local",
          all,
          "overhead in ms (leader put, follower put, leader read, follower read, local "
              + "read): %s",
          overheads);
    }
  }

  /** Formats a value, or a dash if it was not measured. */
  private static String tenths(double millis) {
    return Double.isNaN(millis) ? "-" : String.format(Locale.ROOT, "%.1f", millis);
  }

  private static double overhead(Observations observed, String metric, double delays) {
    double[] values = observed.values(metric);
    Arrays.sort(values);
    return median(values) - delays;
  }

  /** Whether an overhead is positive and below the maximum, or was not measured. */
  private static boolean isWithin(double overhead, double max) {
    return Double.isNaN(overhead) || (overhead > 0 && overhead < max);
  }

  private void quorumHidesLoss() {
    double[] clean =
        evidence.values(
            Latency.class,
            e -> e.name().startsWith("C") && e.cluster().lossRatio() == 0,
            "put leader");
    double[] light = lossy(0.001, 0.05, "put leader");
    double[] heavy = lossy(0.05, 0.2, "put leader");
    if (heavy.length == 0 && light.length == 0) {
      return;
    }
    double[] terms =
        evidence.values(Latency.class, e -> e.cluster().lossRatio() > 0, "term_changes");
    double[] worst = heavy.length > 0 ? heavy : light;
    double p99 = Statistics.nearestRank(worst, 99);
    double stableFraction = Evidence.fraction(terms, campaigns -> campaigns == 0);
    boolean hidden = clean.length == 0 || median(worst) - median(clean) < 2.5;
    evidence.conclude(
        6,
        "the quorum masks packet loss at the median; TCP retransmissions cause tail "
            + "latency at 20 to 200 ms and above the minimum retransmission timeout; the "
            + "leader is stable",
        hidden && (heavy.length == 0 || p99 > 150) && stableFraction >= MIN_STABLE_RUN_FRACTION,
        "median %.1f ms with no loss, %.1f with light loss, %.1f with heavy loss; p90"
            + " %.0f ms, p99 %.0f ms; no election in %s of runs",
        median(clean),
        median(light),
        median(heavy),
        Statistics.nearestRank(worst, 90),
        p99,
        Evidence.percent(stableFraction));
  }

  private double[] lossy(double above, double upTo, String metric) {
    return evidence.values(
        Latency.class,
        e -> e.cluster().lossRatio() > above && e.cluster().lossRatio() <= upTo,
        metric);
  }

  private void slowMember() {
    double[] fast = evidence.values(SlowMember.class, e -> !e.slowLeader(), "put leader");
    double[] through = evidence.values(SlowMember.class, e -> !e.slowLeader(), "put slow_follower");
    double[] leads = evidence.values(SlowMember.class, SlowMember::slowLeader, "put leader");
    if (fast.length == 0 && leads.length == 0) {
      return;
    }
    double[] terms = evidence.values(SlowMember.class, "term_changes");
    boolean slowFollowerIsMasked = fast.length == 0 || median(fast) < 8;
    boolean slowLeaderAddsLatency = leads.length == 0 || median(leads) > 150;
    evidence.conclude(
        15,
        "a slow follower does not affect other members' clients or trigger an "
            + "election; a slow leader adds a slow round trip to every put",
        slowFollowerIsMasked && slowLeaderAddsLatency && max(terms) == 0,
        "median put latency: %.1f ms through the leader with a slow follower, %.0f "
            + "through the slow follower, %.0f through a slow leader; term changes %.0f",
        median(fast),
        median(through),
        median(leads),
        max(terms));
  }
}
