package dev.skew.rehearse.measure;

import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Expects a healthy value of every measure in a run whose faults last from 0:10 to 0:40, and spare
 * PostgreSQL. A measure that ignores its window or workload shows the faults where there were none.
 */
class MeasureWindowsIT {

  private static final String SCENARIO =
      """
      name: every-measure
      duration: 2m
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: store, count: 3 }
          - { role: mysql, count: 3 }
          - { role: postgres, count: 2 }
          - { role: service, service: web }
          - { role: service, service: cart }
      postgres: { patroni: { enabled: false } }
      store: { keyspaces: [{ name: rows, versioning: hlc }] }
      services:
        graph:
          - { name: web }
          - { name: cart }
        edges: [{ from: web, to: cart }]
      workloads:
        - { name: a, target: consensus, start: 4s, open: { rate: 5/s }, mix: { write: 1 } }
        - { name: b, target: store, start: 4s, open: { rate: 5/s }, mix: { write: 1 } }
        - name: c
          target: replicas
          start: 4s
          open: { rate: 20/s }
          keys: { count: 2 }
          mix: { one: 1, write: 1 }
        - { name: d, target: services, start: 4s, open: { rate: 5/s } }
        - { name: calm, target: postgres, start: 4s, open: { rate: 3/s }, mix: { one: 1, write: 1 } }
      timeline:
        - { at: 10s, for: 30s, fault: chaos network partition --nodes leader --role etcd }
        - { at: 20s, for: 10s, fault: chaos node crash --role etcd --nodes all }
        - { at: 10s, for: 30s, fault: chaos network partition --nodes store-2 }
        - { at: 10s, for: 30s, fault: chaos replication stop --nodes mysql-1 }
        - { at: 30s, for: 10s, fault: chaos node crash --nodes mysql-0 }
        - { at: 10s, for: 30s, fault: chaos service fail --service cart }
      expect:
      """;

  /** The healthy values that are not zero. */
  private static final Map<String, String> HEALTHY =
      Map.ofEntries(
          Map.entry("leaders", "equal, value: 1"),
          Map.entry("primaries", "equal, value: 1"),
          Map.entry("leaders-at-once", "equal, value: 1"),
          Map.entry("versions", "equal, value: 1"),
          Map.entry("nodes-up", "equal, value: 13"),
          Map.entry("operations", "at-most, value: 400"),
          Map.entry("stale-reads", "at-most, value: 3"), // replication is asynchronous
          Map.entry("stale-read-share", "at-most, value: 3%"),
          Map.entry("database-cpu-peak", "at-most, value: 1%"),
          Map.entry("goodput", "at-least, value: 3/s"),
          Map.entry("retry-amplification", "at-most, value: 1.1"));

  @Test
  void theFaultsShowInTheWholeRun() {
    assertThat(results("start: 4s"))
        .filteredOn(ExpectationResult::failsTheRun)
        .extracting(MeasureWindowsIT::measureOf)
        .contains(
            "stale-reads",
            "backward-reads",
            "leaders-at-once",
            "split-brain-time",
            "leader-changes",
            "elections",
            "leaderless-time",
            "no-primary-time",
            "recovery-time",
            "convergence-time",
            "storm-time",
            "replica-lag-max",
            "replica-lag-p99",
            "write-availability",
            "operations",
            "operations-failed",
            "failed-time",
            "retransmissions",
            "request-success",
            "attempt-success");
  }

  @Test
  void everyMeasureHonorsItsStartOrIsRefused() {
    assertThat(unhealthy("start: 110s")).isEmpty();
  }

  @Test
  void everyMeasureHonorsItsEndOrIsRefused() {
    assertThat(unhealthy("start: 4s, end: 9s")).isEmpty();
  }

  @Test
  void everyMeasureHonorsItsWorkloadOrIsRefused() {
    assertThat(unhealthy("start: 4s, workload: calm")).isEmpty();
  }

  @Test
  void onlyTheMeasuresOfUnusedFeaturesAreRefusedInAWindow() {
    assertThat(results("start: 110s"))
        .filteredOn(ExpectationResult::undecided)
        .extracting(MeasureWindowsIT::measureOf)
        .containsExactlyInAnyOrder(
            "commit-wait-p99",
            "commit-wait-growth",
            "vector-clock-gaps",
            "vector-clock-jumps",
            "updates",
            "updates-lost",
            "singleton-overlap-time",
            "longest-singleton-gap",
            "pekko-clusters",
            "pekko-members-up");
  }

  /** A share of nothing has no value, which is not met either. */
  private static List<ExpectationResult> unhealthy(String limits) {
    return results(limits).stream()
        .filter(each -> each.failsTheRun() && each.detail().startsWith("was "))
        .toList();
  }

  private static List<ExpectationResult> results(String limits) {
    String expectations =
        MeasureType.all().stream()
            .map(
                each ->
                    "  - { measure: %s, comparator: %s, %s }\n"
                        .formatted(each.label(), healthy(each), limits))
            .collect(Collectors.joining());
    List<ExpectationResult> results = simulate(SCENARIO + expectations).expectations();
    assertThat(results).hasSameSizeAs(MeasureType.all());
    return results;
  }

  private static String healthy(MeasureType measure) {
    String label = measure.label();
    boolean isSuccessRate = label.matches(".*(availability.*|success|resolved)");
    boolean isSampled = label.matches(".*(-p50|-p99|-max|-gap|-skew|-uncertainty|-age)");
    return HEALTHY.getOrDefault(
        label,
        switch (measure.unit()) {
          case SHARE -> isSuccessRate ? "equal, value: 100%" : "equal, value: 0%";
          case DURATION -> isSampled ? "at-most, value: 9s" : "equal, value: 0s";
          case RATE -> "equal, value: 0/s";
          case COUNT, FACTOR -> "equal, value: 0";
        });
  }

  private static String measureOf(ExpectationResult result) {
    return result.what().substring(0, result.what().indexOf(' '));
  }
}
