package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.NodeSettings.Profile;
import dev.skew.rehearse.scenario.NodeSettings.SharedHost;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;

/**
 * The scenario file of a recorded experiment.
 *
 * @param loadAverage of the host during the recording
 */
record ExperimentScenario(
    Cluster cluster, Profile machines, double loadAverage, Optional<SlowLinks> slowLinks) {

  /** The time at which the network has its final properties. */
  static final long NETWORK_READY_NANOS = 4 * SimTime.SECOND;

  private static final int RECORDED_CORES = 2;

  /** How long the packet switch, which runs at normal priority, waits when all cores are busy. */
  private static final double SWITCH_WAIT_MICROS = 100;

  /**
   * The links of one member take 100 ms ± 50 ms each way.
   *
   * @param reorder whether packets may overtake each other
   */
  record SlowLinks(int member, boolean reorder) {}

  static ExperimentScenario of(Cluster cluster, Profile machines) {
    return new ExperimentScenario(cluster, machines, 0, Optional.empty());
  }

  static String nameOf(int member) {
    return "etcd-" + member;
  }

  Scenario read() {
    try {
      return ScenarioReader.read("experiment.yaml", text());
    } catch (ScenarioException e) {
      throw new IllegalArgumentException("cannot stage " + cluster + ": " + e.problems(), e);
    }
  }

  /**
   * The driver ends the run, so the duration is only a limit. BBR is inferred from the recordings
   * of packet loss. A profile without a gateway gets that time on its client links.
   */
  private String text() {
    return String.format(
        Locale.ROOT,
        """
        name: experiment
        duration: 24h
        topology:
          nodes:
            - { role: etcd, count: %d, version: 3.4.23 }
            - { role: client, count: 2 }
        consensus: { preVote: %b }
        nodes:
          profile: %s
        %s\
        links:
          congestionControl: bbr
          default: { latency: %s, fifo: true }
          clients: { latency: %s }
        %s%s""",
        cluster.nodes(),
        cluster.preVote(),
        machines.label(),
        machineSettings(),
        peerLatency(),
        machines == Profile.LAB ? "25us" : "300us",
        slowLinks.map(this::rules).orElse(""),
        isLossy() ? lossyNetwork() : "");
  }

  private String machineSettings() {
    String host =
        machines == Profile.LAB
            ? "  sharedHost: { loadAverage: " + decimal(loadAverage) + " }\n"
            : "";
    String tmpfs =
        "  default: { disk: { fsync: { mean: 4us, jitter: 1us, distribution: lognormal } } }\n";
    return cluster.ramDisk() ? host + tmpfs : host;
  }

  /** A virtual Ethernet pair, or the packet switch, whose timer releases delayed packets late. */
  private String peerLatency() {
    if (!cluster.emulated()) {
      return lognormal(40, 20);
    }
    double wait = SWITCH_WAIT_MICROS * SharedHost.occupancy(loadAverage, RECORDED_CORES);
    if (cluster.oneWayMillis() == 0) {
      return lognormal(55 + wait, StrictMath.hypot(30, wait));
    }
    return lognormal((isLossy() ? 0 : delayMicros()) + 370 + wait, StrictMath.hypot(150, wait));
  }

  private String rules(SlowLinks slow) {
    StringBuilder rules = new StringBuilder("  betweenNodes:\n");
    for (int other = 0; other < cluster.nodes(); other++) {
      if (other != slow.member()) {
        rules.append(
            "    - { from: %s, to: %s, latency: { mean: 100ms, jitter: 50ms }, fifo: %b }\n"
                .formatted(nameOf(slow.member()), nameOf(other), !slow.reorder()));
      }
    }
    return cluster.nodes() > 1 ? rules.toString() : "";
  }

  /**
   * The recorded members connected before delay and loss were switched on. That matters under loss,
   * because TCP's recovery depends on the shortest round trip that a connection has seen.
   */
  private String lossyNetwork() {
    String entry =
        "  - at: "
            + NETWORK_READY_NANOS / SimTime.SECOND
            + "s\n    fault: chaos network %s --nodes role:etcd --peers role:etcd\n";
    return "timeline:\n"
        + entry.formatted("loss --probability " + decimal(cluster.lossRatio()))
        + (delayMicros() > 0 ? entry.formatted("delay --latency " + delayMicros() + "us") : "");
  }

  private boolean isLossy() {
    return cluster.lossRatio() > 0;
  }

  private long delayMicros() {
    return Math.round(cluster.oneWayMillis() * 1_000);
  }

  private static String lognormal(double meanMicros, double deviationMicros) {
    return "{ mean: %sus, jitter: %sus, distribution: lognormal }"
        .formatted(Math.round(meanMicros), Math.round(deviationMicros));
  }

  private static String decimal(double value) {
    return BigDecimal.valueOf(value).setScale(9, RoundingMode.HALF_UP).toPlainString();
  }
}
