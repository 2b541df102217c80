package dev.skew.system.etcd.fidelity;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.scenario.NodeSettings.Profile;
import dev.skew.rehearse.scenario.NodeSettings.SharedHost;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.grammar.ChaosLine;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The scenario file of a recorded experiment.
 *
 * @param loadAverage the load average of the host during the recording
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
    YamlWriter yaml = new YamlWriter().put("name", "experiment").put("duration", "24h");
    yaml.begin("topology")
        .begin("nodes")
        .item(
            new YamlFlow()
                .put("role", "etcd")
                .put("count", cluster.nodes())
                .put("version", RecordingSet.ETCD_VERSION))
        .item(new YamlFlow().put("role", "client").put("count", 2))
        .end()
        .end();
    yaml.put("consensus", new YamlFlow().put("preVote", cluster.preVote()));
    writeMachines(yaml);
    yaml.begin("links")
        .put("congestionControl", "bbr")
        .put("default", new YamlFlow().put("latency", peerLatency()).put("fifo", true))
        .put("clients", new YamlFlow().put("latency", machines == Profile.LAB ? "25us" : "300us"));
    slowLinks.filter(any -> cluster.nodes() > 1).ifPresent(slow -> writeLinks(yaml, slow));
    yaml.end();
    if (isLossy()) {
      writeLoss(yaml);
    }
    return yaml.toString();
  }

  private void writeMachines(YamlWriter yaml) {
    yaml.begin("nodes").put("profile", machines.label());
    if (machines == Profile.LAB) {
      yaml.put("sharedHost", new YamlFlow().put("loadAverage", decimal(loadAverage)));
    }
    if (cluster.ramDisk()) {
      yaml.put("default", new YamlFlow().put("disk", new YamlFlow().put("fsync", lognormal(4, 1))));
    }
    yaml.end();
  }

  /** A virtual Ethernet pair, or the packet switch, whose timer releases delayed packets late. */
  private YamlFlow peerLatency() {
    if (!cluster.emulated()) {
      return lognormal(40, 20);
    }
    double wait = SWITCH_WAIT_MICROS * SharedHost.occupancy(loadAverage, RECORDED_CORES);
    if (cluster.oneWayMillis() == 0) {
      return lognormal(55 + wait, StrictMath.hypot(30, wait));
    }
    return lognormal((isLossy() ? 0 : delayMicros()) + 370 + wait, StrictMath.hypot(150, wait));
  }

  private void writeLinks(YamlWriter yaml, SlowLinks slow) {
    YamlFlow latency = new YamlFlow().put("mean", "100ms").put("jitter", "50ms");
    yaml.begin("betweenNodes");
    for (int other = 0; other < cluster.nodes(); other++) {
      if (other != slow.member()) {
        yaml.item(
            new YamlFlow()
                .put("from", nameOf(slow.member()))
                .put("to", nameOf(other))
                .put("latency", latency)
                .put("fifo", !slow.reorder()));
      }
    }
    yaml.end();
  }

  /**
   * The recorded members connected before delay and loss were switched on. That matters under loss,
   * because TCP's recovery depends on the shortest round trip that a connection has seen.
   */
  private void writeLoss(YamlWriter yaml) {
    yaml.begin("timeline");
    writeEntry(
        yaml,
        chaos(NetworkFault.Loss.class)
            .with("probability", decimal(cluster.lossRatio()).toPlainString()));
    if (delayMicros() > 0) {
      writeEntry(yaml, chaos(NetworkFault.Delay.class).with("latency", delayMicros() + "us"));
    }
    yaml.end();
  }

  private static void writeEntry(YamlWriter yaml, ChaosLine fault) {
    yaml.beginItem()
        .put("at", NETWORK_READY_NANOS / SimTime.SECOND + "s")
        .put("fault", fault.on("role:etcd").with("peers", "role:etcd").toString())
        .end();
  }

  private boolean isLossy() {
    return cluster.lossRatio() > 0;
  }

  private long delayMicros() {
    return Math.round(cluster.oneWayMillis() * 1_000);
  }

  private static YamlFlow lognormal(double meanMicros, double deviationMicros) {
    return new YamlFlow()
        .put("mean", Math.round(meanMicros) + "us")
        .put("jitter", Math.round(deviationMicros) + "us")
        .put("distribution", "lognormal");
  }

  private static BigDecimal decimal(double value) {
    return BigDecimal.valueOf(value).setScale(9, RoundingMode.HALF_UP);
  }
}
