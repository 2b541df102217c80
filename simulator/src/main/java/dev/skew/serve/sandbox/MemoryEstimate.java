package dev.skew.serve.sandbox;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Topology.Role;
import dev.skew.rehearse.scenario.Workload;
import java.util.List;
import java.util.stream.Stream;

/**
 * Predicts the heap of a sandbox from its scenario. Sizes are those of a 64-bit JVM with compressed
 * references; {@code benchmarks/run memory} compares them with measurements.
 */
public final class MemoryEstimate {

  /** A fault event with its entries in the audit trail and the timeline. */
  static final long FAULT_EVENT_BYTES = 600;

  /** One scrape interval, after which every target has its series. */
  private static final double START_SECONDS = 15;

  /** The time that a request of a closed loop is assumed to take. */
  private static final double REQUEST_SECONDS = 0.003;

  private static final long BASE_BYTES = 600_000;
  private static final long RULE_BYTES = 20_000;
  private static final long BUILT_IN_RULES_BYTES = 600_000;
  private static final long NODE_BYTES = 8_000;
  private static final long CLIENT_BYTES = 3_000;
  private static final long SESSION_BYTES = 400;
  private static final long SERIES_BYTES = 600;
  private static final long LABEL_BYTES = 8;
  private static final long CONNECTION_BYTES = 650;

  private MemoryEstimate() {}

  /** The heap that a sandbox needs for its first 15 virtual seconds. Builds nothing. */
  public static long initialBytes(Scenario scenario) {
    double bytes =
        fixedBytes(scenario)
            + BUILT_IN_RULES_BYTES
            + series(scenario) * (SERIES_BYTES + extraLabels(scenario) * LABEL_BYTES);
    double etcd = count(scenario, Role.ETCD);
    double stores = count(scenario, Role.STORE);
    double storeRequests = 0;
    for (Workload workload : scenario.workloads()) {
      double requests = requests(scenario, workload);
      bytes += workloadBytes(scenario, workload, requests);
      storeRequests += workload.target() == Workload.Target.STORE ? requests : 0;
    }
    // Members of etcd connect to all peers; store nodes connect as gossip and requests need it.
    double connections =
        3 * etcd * etcd + distinct(stores * stores, 6 * storeRequests + 3 * stores * START_SECONDS);
    return (long) (bytes + connections * CONNECTION_BYTES + 20 * stores * stores);
  }

  /** The same with rules that may be larger than the built-in ones. */
  static long initialBytes(Scenario scenario, List<RuleGroup> rules) {
    return initialBytes(scenario) + Math.max(0, ruleBytes(rules) - BUILT_IN_RULES_BYTES);
  }

  /** An upper estimate of the labels that the profile adds to a series. */
  private static int extraLabels(Scenario scenario) {
    return Stream.of(ScrapeJob.values())
        .map(scenario.monitoring()::job)
        .mapToInt(job -> job.labels().size() + job.relabeling().size())
        .max()
        .orElse(0);
  }

  /** What does not change during a run: the actor system, nodes, sessions and key tables. */
  static long fixedBytes(Scenario scenario) {
    long stores = count(scenario, Role.STORE);
    long bytes =
        BASE_BYTES
            + scenario.topology().nodes().size() * NODE_BYTES
            + stores * scenario.machinery().store().vnodes() * 60;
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

  private static double series(Scenario scenario) {
    double etcd = count(scenario, Role.ETCD);
    double series =
        etcd * (150 + 25 * etcd)
            + 70.0 * count(scenario, Role.STORE)
            + 50.0 * count(scenario, Role.MYSQL)
            + 100.0 * count(scenario, Role.SERVICE);
    for (Workload workload : scenario.workloads()) {
      series += 50.0 * clients(scenario, workload);
    }
    return series;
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
    return ((Workload.Arrival.Open) workload.arrival()).perSecond() * seconds;
  }

  private static double workloadBytes(Scenario scenario, Workload workload, double requests) {
    double servers = count(scenario, workload.target().role());
    double connections = 2 * distinct(servers * clients(scenario, workload), requests);
    double bytes = connections * CONNECTION_BYTES + Math.min(requests, 500_000) * 100;
    if (workload.target() == Workload.Target.SERVICES) {
      return bytes + distinct(servers * servers, requests) * CONNECTION_BYTES;
    }
    double reads = workload.mix().reads().values().stream().mapToDouble(each -> each).sum();
    double writes = requests * (1 - reads / workload.mix().total());
    double keys = distinct(workload.keys().count(), requests);
    double rows = distinct(workload.keys().count(), writes);
    double slots = distinct(workload.arrival().sessions(), requests) * Math.min(keys, 4_096);
    double sessionKeys = distinct(slots, requests);
    double checkerBytes =
        keys * 400 + Math.min(writes, rows * 64) * 190 + slots * 5 + sessionKeys * 150;
    double dataBytes =
        switch (workload.target()) {
          case CONSENSUS ->
              keys * 600
                  + Math.min(requests, keys * 64) * 250
                  + rows * servers * 160
                  + Math.min(writes, 200_000) * (300 + 25 * servers);
          case STORE -> rows * 1_400 + sessionKeys * 140 + Math.min(writes, 100_000) * 600;
          default -> rows * servers * 100 + writes * (200 + 10 * servers);
        };
    return bytes + checkerBytes + dataBytes;
  }

  /** The expected number of different items among uniform draws from a population. */
  private static double distinct(double population, double draws) {
    return population == 0 ? 0 : -population * StrictMath.expm1(-draws / population);
  }

  private static int clients(Scenario scenario, Workload workload) {
    return Math.min(count(scenario, Role.CLIENT), workload.arrival().sessions());
  }

  private static int count(Scenario scenario, Role role) {
    return scenario.topology().ofRole(role).size();
  }
}
