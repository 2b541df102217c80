package dev.skew.rehearse.incident.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/** A random cluster with one known fault, or none. The analysis sees only its exported metrics. */
public record SimulatedIncident(
    int seed,
    String cluster,
    String command,
    String kind,
    String node,
    int start,
    int length,
    int interval) {

  public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private record Case(String role, String kind) {}

  private static final List<Case> CASES =
      List.of(
          new Case("etcd", "crash"),
          new Case("etcd", "pause"),
          new Case("etcd", "partition"),
          new Case("etcd", "clock step"),
          new Case("etcd", "slow disk"),
          new Case("etcd", "link delay"),
          new Case("etcd", "disk stall"),
          new Case("mysql", "crash"),
          new Case("mysql", "pause"),
          new Case("mysql", "partition"),
          new Case("mysql", "clock step"),
          new Case("mysql", "slow disk"),
          new Case("mysql", "replication delay"),
          new Case("mysql", "stopped replication"),
          new Case("store", "crash"),
          new Case("store", "pause"),
          new Case("store", "partition"),
          new Case("store", "clock step"),
          new Case("store", "slow disk"),
          new Case("store", "link delay"));

  /** Any 20 consecutive seeds cover every pair of system and kind. */
  static SimulatedIncident of(int seed) {
    Random random = new Random(new Random(seed).nextLong());
    Case chosen = CASES.get(seed % CASES.size());
    int count = 3 + random.nextInt(3);
    boolean needsReplica = chosen.kind().contains("replication");
    String node =
        chosen.role()
            + "-"
            + (needsReplica ? 1 + random.nextInt(count - 1) : random.nextInt(count));
    int interval = List.of(10, 15, 15, 30).get(random.nextInt(4));
    int start = 4 * interval + random.nextInt(60);
    int length = 3 * interval + 10 + random.nextInt(60);
    String cluster =
        cluster(chosen.role(), count, 5 + random.nextInt(25))
            + """
            duration: %ds
            links: { default: { latency: { mean: %dus, jitter: 100us } } }
            nodes: { default: { disk: { fsync: { mean: %dus, jitter: 150us } } } }
            monitoring: { scrape_interval: %ds }
            """
                .formatted(
                    start + length + (random.nextInt(5) == 0 ? 0 : 90),
                    200 + random.nextInt(5000),
                    300 + random.nextInt(3000),
                    interval);
    return new SimulatedIncident(
        seed,
        cluster,
        command(chosen.kind(), random) + " " + node,
        chosen.kind(),
        node,
        start,
        length,
        interval);
  }

  /** The name, topology and workload of a scenario. */
  public static String cluster(String role, int count, int rate) {
    String load =
        switch (role) {
          case "etcd" -> "target: consensus, mix: { linearizable: 1, write: 1 }";
          case "mysql" -> "target: replicas, mix: { one: 2, write: 1 }";
          default -> "target: store, mix: { quorum: 1, write: 1 }";
        };
    return """
        name: incident
        topology: { nodes: [{ role: %s, count: %d }, { role: client }] }
        workloads: [{ name: load, open: { rate: %d/s }, %s }]
        """
        .formatted(role, count, rate, load);
  }

  private static String command(String kind, Random random) {
    return switch (kind) {
      case "crash" -> "node crash --kind " + (random.nextBoolean() ? "kill" : "power") + " --nodes";
      case "pause" -> "node pause --nodes";
      case "partition" -> "network partition --nodes";
      case "clock step" ->
          "time jump --by %s%ds --nodes"
              .formatted(random.nextBoolean() ? "+" : "-", 1 + random.nextInt(120));
      case "slow disk" ->
          "node disk --fault slow --latency " + (20 + random.nextInt(300)) + "ms --nodes";
      case "disk stall" -> "node disk --fault stall --nodes";
      case "link delay" -> "network delay --latency " + (20 + random.nextInt(200)) + "ms --nodes";
      case "replication delay" ->
          "throttle replication --latency " + (5 + random.nextInt(40)) + "s --replicas";
      case "stopped replication" ->
          "replication stop --thread "
              + List.of("io", "sql", "both").get(random.nextInt(3))
              + " --nodes";
      default -> throw new IllegalArgumentException(kind);
    };
  }

  String yaml() {
    return cluster
        + "timeline: [{ at: %ds, for: %ds, fault: chaos %s }]\n".formatted(start, length, command);
  }

  /** Whether the findings are this fault and nothing else, within two scrapes of its start. */
  boolean isFoundIn(List<Finding> findings) {
    return findings.size() == 1
        && findings.get(0).kind().label().equals(kind)
        && findings.get(0).nodes().equals(List.of(node))
        && Math.abs(seconds(findings.get(0).start()) - start) <= 2 * interval;
  }

  public static double seconds(Instant time) {
    return Duration.between(START, time).toMillis() / 1000.0;
  }

  public static Scenario scenario(String yaml) {
    try {
      return ScenarioReader.read("incident.yaml", yaml);
    } catch (ScenarioException e) {
      throw new AssertionError(e.getMessage() + "\n" + yaml, e);
    }
  }

  public static TimeSeriesStore run(String yaml, long seed) {
    RunRequest request = RunRequest.of(scenario(yaml), seed);
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    return monitoring.series();
  }

  /** Runs a scenario and returns its metrics as OpenMetrics text. */
  public static String export(String yaml, long seed) {
    StringBuilder text = new StringBuilder();
    try {
      OpenMetricsDump.write(run(yaml, seed), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  public static Analysis analyze(String dump) {
    return Analysis.of(MetricsDump.read("dump.om", dump.getBytes(UTF_8)));
  }

  /** The draft that {@code skew import --metrics} writes without a timeline. */
  public static Draft draft(Analysis analysis, List<Finding> findings) {
    return Draft.of(new Timeline("", List.of())).withMetrics(analysis, findings);
  }

  static String describe(List<Finding> findings) {
    return findings.stream()
        .map(
            each ->
                "%s at %s for %s"
                    .formatted(each.summary(), seconds(each.start()), each.duration().orElse(null)))
        .toList()
        .toString();
  }
}
