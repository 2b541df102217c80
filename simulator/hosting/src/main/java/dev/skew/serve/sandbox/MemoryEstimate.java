package dev.skew.serve.sandbox;

import static dev.skew.rehearse.simulation.Footprint.CONNECTION_BYTES;
import static dev.skew.rehearse.simulation.Footprint.START_SECONDS;
import static dev.skew.rehearse.simulation.Footprint.distinct;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Footprint;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.world.plugin.Plugins;
import java.util.List;

/**
 * Predicts the heap of a sandbox from its scenario. Sizes are those of a 64-bit JVM with compressed
 * references; {@code benchmarks/run memory} compares them with measurements.
 */
public final class MemoryEstimate {

  /** A fault event with its entries in the audit trail and the timeline. */
  static final long FAULT_EVENT_BYTES = 600;

  /** The time that a request of a closed loop is assumed to take. */
  private static final double REQUEST_SECONDS = 0.003;

  private static final long BASE_BYTES = 600_000;
  private static final long RULE_BYTES = 20_000;

  private static final long NODE_BYTES = 8_000;
  private static final long CLIENT_BYTES = 3_000;
  private static final long SESSION_BYTES = 400;
  private static final long SERIES_BYTES = 600;
  private static final long LABEL_BYTES = 8;

  /** What node_exporter and kube-state-metrics export per machine, in models that have both. */
  private static final int HOST_SERIES = 130;

  private MemoryEstimate() {}

  /** The heap that a sandbox needs for its first 15 virtual seconds. Builds nothing. */
  public static long initialBytes(Scenario scenario) {
    double bytes = fixedBytes(scenario) + ruleBytes(scenario.model().rules());
    double series = 0;
    for (SystemFactory system : Plugins.of(SystemFactory.class)) {
      double servers = scenario.topology().withRole(system.name()).size();
      double allRequests = 0;
      for (Workload workload : scenario.workloads()) {
        if (WorkloadTarget.named(workload.targetName()).role().equals(system.name())
            || StoreUse.behind(workload, scenario).stream()
                .anyMatch(use -> use.store().equals(system.name()))) {
          bytes += workloadBytes(scenario, workload, system.footprint(), servers);
          allRequests += requests(scenario, workload);
          series += 50.0 * clients(scenario, workload);
        }
      }
      bytes += system.footprint().peerBytes(servers, allRequests);
      series +=
          system.footprint().series(scenario, servers)
              + (scenario.model().hasKubeStateMetrics() ? HOST_SERIES * servers : 0);
    }
    return (long) (bytes + series * (SERIES_BYTES + extraLabels(scenario) * LABEL_BYTES));
  }

  /** The initial estimate with rules that may be larger than the built-in ones. */
  static long initialBytes(Scenario scenario, List<RuleGroup> rules) {
    return initialBytes(scenario)
        + Math.max(0, ruleBytes(rules) - ruleBytes(scenario.model().rules()));
  }

  /** An upper estimate of the labels that the profile adds to a series. */
  private static int extraLabels(Scenario scenario) {
    return DiscoveredTarget.of(scenario).stream()
        .map(target -> target.settings(scenario.monitoring()))
        .mapToInt(job -> job.labels().size() + job.relabeling().size())
        .max()
        .orElse(0);
  }

  /** The size of the parts that do not grow: the actor system, nodes, sessions and key tables. */
  static long fixedBytes(Scenario scenario) {
    long bytes =
        BASE_BYTES
            + scenario.topology().nodes().size() * NODE_BYTES
            + Plugins.of(SystemFactory.class).stream()
                .mapToLong(system -> system.footprint().fixedBytes(scenario))
                .sum();
    for (Workload workload : scenario.workloads()) {
      long keyTableBytes = (workload.mix().compareAndSet() > 0 ? 8L : 4L) * workload.keys().count();
      bytes +=
          workload.arrival().sessions() * SESSION_BYTES
              + clients(scenario, workload) * (CLIENT_BYTES + keyTableBytes);
    }
    return bytes;
  }

  /** Parsed rules with their templates. */
  static long ruleBytes(List<RuleGroup> groups) {
    return groups.stream().mapToLong(group -> group.rules().size()).sum() * RULE_BYTES;
  }

  private static double requests(Scenario scenario, Workload workload) {
    double endMillis =
        (double) (workload.stop() == null ? scenario.duration() : workload.stop()).toMillis();
    double seconds =
        Math.max(0, Math.min(START_SECONDS, (endMillis - workload.start().toMillis()) / 1e3));
    if (workload.arrival() instanceof Workload.Arrival.Closed closed) {
      double cycleSeconds =
          Math.max(closed.pace().toNanos() / 1e9, closed.think().toNanos() / 1e9 + REQUEST_SECONDS);
      return closed.sessions() * (1 + seconds / cycleSeconds);
    }
    return ((Workload.Arrival.Open) workload.arrival()).perSecond() / workload.weight() * seconds;
  }

  private static double workloadBytes(
      Scenario scenario, Workload workload, Footprint footprint, double servers) {
    double requests = requests(scenario, workload);
    double connections = 2 * distinct(servers * clients(scenario, workload), requests);
    double bytes = connections * CONNECTION_BYTES + Math.min(requests, 500_000) * 100;

    double reads = workload.mix().reads().values().stream().mapToDouble(each -> each).sum();
    double writes = requests * (1 - reads / workload.mix().total());
    double keys = distinct(workload.keys().count(), requests);
    double rows = distinct(workload.keys().count(), writes);
    double slots = distinct(workload.arrival().sessions(), requests) * Math.min(keys, 4_096);
    double sessionKeys = distinct(slots, requests);
    double checkerBytes =
        keys * 400 + Math.min(writes, rows * 64) * 190 + slots * 5 + sessionKeys * 150;
    return bytes
        + footprint.workloadBytes(
            new Footprint.Load(servers, requests, writes, keys, rows, sessionKeys, checkerBytes));
  }

  private static int clients(Scenario scenario, Workload workload) {
    return Math.min(
        scenario.topology().withRole(Topology.CLIENT).size(), workload.arrival().sessions());
  }
}
