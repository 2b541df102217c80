package dev.skew.alerts.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.AlertCases;
import dev.skew.judge.verdict.Verdict;
import dev.skew.judge.verdict.Verdict.Kind;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.Seeds;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.Tunings;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Good rules, and the ways in which they get broken. The rules of a table share their runs. A row
 * has the verdicts that are acceptable, the {@code for} duration and the expression.
 */
@Order(3)
class JudgeIT {
  private static final String REQUESTS = "http_server_request_duration_seconds_count";
  private static final String FAILED = REQUESTS + "{http_response_status_code=~\"5..\"}";

  @TestFactory
  Stream<DynamicTest> rulesOnTargets() {
    return verdicts(
        "host-down",
        """
        detects                 | 1m | up{job="node"} == 0
        detects                 | 1m | avg_over_time(up{job="node"}[2m]) < 0.5
        detects                 | 1m | count(up{job="node"} == 1) < 3
        detects                 | 0s | changes(up{job="node"}[1m]) > 0
        always-fires            | 1m | up{job="node"} == 1
        always-fires            | 1m | up{job="node"}
        always-fires            | 1m | up{job="node"} == bool 0
        always-fires            | 1m | avg_over_time(up{job="node"}[2m]) > 0.5
        missed, cannot-fire     | 1m | up{job="node"} < 0
        missed, cannot-fire     | 1m | up{job="node"} == 2
        missed                  | 0s | avg_over_time(up{job="node"}[2m]) == 0.5
        missed                  | 3m | changes(up{job="node"}[1m]) > 0
        missed                  | 0s | delta(up{job="node"}[1m]) > 0
        not-reached             | 1m | up{job="node"} == 0 and on () hour() > 20
        not-reached             | 1m | up{job="node"} == 0 and on () count(up{job="node"}) > 100
        not-reached             | 1m | count(up{job="node"} == 0) > 10
        missed                  | 1m | count(up{job="node"} == 0) > 1e6
        always-fires            | 1m | count(up{job="node"} == 1) < 1e6
        fails-to-evaluate       | 1m | up{job="node"} * on (job) up{job="node"} < 1
        not-tested              | 1m | count(up{job="node"} == 1) < 50
        not-tested              | 1m | up{job="node"} == 0 or absent(no_such_metric)
        not-tested              | 1m | up{job="node"} == 1 unless on (instance) no_such_metric
        missed                  | 0s | delta(up{job="node"}[1m]) > 0 unless on (instance) no_such_metric
        not-tested              | 1m | no_such_metric == 0
        not-tested              | 1m | absent(no_such_metric)
        not-tested              | 0s | vector(1)
        not-reached             | 1m | absent(up{job="node"})
        not-reached             | 1m | count(up{job="node"} == 1) == 7
        not-reached             | 1m | count(up{job="node"}) > 10
        not-reached             | 1m | avg(up{job="node"}) < 0.2
        cannot-fire             | 1m | up{job="node"} > NaN
        missed                  | 0s | 100 * avg_over_time(up{job="node"}[1m]) < 0.5
        noisy                   | 1m | 100 * (1 - avg_over_time(up{job="node"}[1m])) > 0.9
        """);
  }

  /** Silence counts against a rule only if the user's fault came near its condition. */
  @TestFactory
  Stream<DynamicTest> rulesInAUsersScenario() {
    Scenario scenario =
        AlertCases.etcd("{at: 3m, for: 2m, fault: chaos node crash --nodes etcd-0}");
    return verdicts(
        rules -> Tunings.setup(rules, scenario, 2),
        """
        detects                 | 1m | up{job="etcd"} == 0
        missed                  | 3m | up{job="etcd"} == 0
        missed                  | 0s | avg(up{job="etcd"}) < 0.5
        not-reached             | 0s | avg(up{job="etcd"}) < 0.1
        not-reached             | 0s | absent(up{job="etcd"})
        not-reached             | 0s | avg_over_time(up{job="etcd"}[1d]) < 0.5
        not-reached             | 8m | min_over_time(up{job="etcd"}[10m]) == 0
        always-fires            | 1m | count(up{job="etcd"}) < 50
        """);
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> rulesOnErrors() {
    return verdicts(
        "service-errors,service-outage",
        """
        detects                 | 1m | ERRORS / ALL > 0.02
        detects                 | 1m | 1 - ERRORS / ALL < 0.98
        detects                 | 1m | ERRORS / ALL > 0.01 < 0.5
        detects                 | 1m | ERRORS / ALL > 0.01 unless ERRORS / ALL > 0.5
        detects                 | 1m | sum(increase(FAILED[2m])) > 5
        detects                 | 1m | ERRORS > 0
        cannot-fire, missed     | 1m | ERRORS / ALL > 5
        missed, always-fires    | 0s | ERRORS / ALL < 0.02
        missed, always-fires    | 1m | ERRORS / ALL < 0.5
        missed, always-fires    | 1m | ERRORS < 100
        missed, always-fires    | 1m | 1 - ERRORS / ALL > 0.5
        always-fires            | 1m | ALL / ERRORS > 0.02
        always-fires, noisy     | 1m | ERRORS / ALL >= 0
        cannot-fire, missed     | 1m | ERRORS / ALL > 1
        noisy                   | 1m | sum(FAILED) > 5
        noisy                   | 1m | count(rate(FAILED[2m])) > 0
        noisy                   | 1m | ERRORS != 1
        noisy                   | 1m | sum(increase(FAILED[2m])) / ALL > 0.02
        noisy                   | 1m | sum(FAILED) > 0
        missed                  | 1m | sum(FAILED) / sum(REQUESTS) > 0.02
        noisy                   | 0s | rate(FAILED[2m]) / rate(REQUESTS[2m]) > 0.02
        cannot-fire, missed, not-reached, not-tested | 1m | sum by (job) (rate(FAILED[2m])) / ALL > 0.02
        cannot-fire, missed, not-reached, not-tested | 1m | sum(rate(FAILED[10s])) / sum(rate(REQUESTS[10s])) > 0.02
        not-reached             | 1m | ERRORS > 100
        not-reached             | 1m | ERRORS / ALL > 0.02 and ALL > 1000
        not-tested              | 1m | ALL < 1000
        not-tested              | 1m | ALL > 1
        """
            .replace("ERRORS", "sum(rate(FAILED[2m]))")
            .replace("ALL", "sum(rate(REQUESTS[2m]))")
            .replace("FAILED", FAILED)
            .replace("REQUESTS", REQUESTS));
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> rulesOnLatency() {
    return verdicts(
        "service-slow,service-timeouts",
        """
        detects                 | 1m | P95 > 0.5
        detects                 | 1m | MEAN > 0.5
        cannot-fire             | 1m | P95 > 500
        always-fires            | 1m | P95 < 0.5
        always-fires            | 1m | MEAN > 0.0005
        not-reached             | 1m | MEAN > 30
        missed                  | 1m | MEAN > 500
        not-tested              | 1m | MEAN > 0.02
        noisy                   | 1m | histogram_quantile(95, sum by (le) (rate(H_bucket[2m]))) > 0.5
        cannot-fire, not-tested | 1m | histogram_quantile(0.95, sum(rate(H_bucket[2m]))) > 0.5
        noisy, missed           | 1m | histogram_quantile(0.95, sum by (le) (H_bucket)) > 0.5
        """
            .replace("P95", "histogram_quantile(0.95, sum by (le) (rate(H_bucket[2m])))")
            .replace("MEAN", "sum(rate(H_sum[2m])) / sum(rate(H_count[2m]))")
            .replace("H_", "http_server_request_duration_seconds_"));
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> rulesOnResources() {
    return verdicts(
        "host-cpu-busy,host-cpu-saturated,host-disk-very-high,host-disk-filling,host-oom-loop",
        """
        detects                 | 1m | FREE < 0.1
        detects                 | 1m | node_filesystem_avail_bytes < 1e9
        detects                 | 1m | 100 - avg by (instance) (IDLE) * 100 > 80
        detects                 | 0s | increase(node_vmstat_oom_kill[2m]) > 0
        always-fires            | 1m | FREE > 0.1
        always-fires            | 1m | node_filesystem_avail_bytes > 80
        missed                  | 1m | FREE > 0.95
        missed                  | 1m | 100 * FREE < 0.1
        missed                  | 1m | node_filesystem_avail_bytes < 10
        missed                  | 1m | 100 - sum by (instance) (IDLE) * 100 > 80
        noisy, always-fires     | 1m | 100 - avg by (instance) (IDLE) * 100 > 0.8
        noisy                   | 0s | node_vmstat_oom_kill > 0
        not-reached             | 1m | 1 - avg(IDLE) > 0.8
        not-tested              | 1m | node_filesystem_avail_bytes < 500e9
        """
            .replace("FREE", "node_filesystem_avail_bytes / node_filesystem_size_bytes")
            .replace("IDLE", "rate(node_cpu_seconds_total{mode=\"idle\"}[2m])"));
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> rulesOnPods() {
    return verdicts(
        "pod-crash-loop,pod-wrong-image",
        """
        detects                 | 1m | increase(kube_pod_container_status_restarts_total[10m]) > 2
        detects                 | 5m | kube_pod_status_phase{phase="Pending"} == 1
        always-fires            | 5m | kube_pod_status_phase == 1
        always-fires            | 5m | count by (pod) (kube_pod_status_phase{phase="Pending"}) > 0
        noisy                   | 1m | kube_pod_container_status_restarts_total > 0
        not-reached             | 0s | increase(kube_pod_container_status_restarts_total[10m]) == 1
        not-tested              | 5m | kube_pod_status_ready{condition="true"} == 0
        """);
  }

  private static Stream<DynamicTest> verdicts(String faults, String table) {
    return verdicts(
        rules ->
            TuningPlan.of(
                    rules,
                    Optional.empty(),
                    MonitoringProfile.DEFAULT,
                    Model.DEFAULT,
                    /* adopts= */ true)
                .only(List.of(faults.split(",", -1)))
                .setup(rules, Seeds.of(1, 2)),
        table);
  }

  private static Stream<DynamicTest> verdicts(Function<RuleSet, TuningSetup> setup, String table) {
    List<String[]> rows = table.lines().map(line -> line.split(" *\\| *", 3)).toList();
    RuleSet rules =
        AlertCases.ruleSet(
            IntStream.range(0, rows.size())
                .mapToObj(
                    i ->
                        "{alert: A%d, for: %s, expr: '%s'}"
                            .formatted(i, rows.get(i)[1], rows.get(i)[2]))
                .toArray(String[]::new));
    Tuning tuning = Tunings.tune(setup.apply(rules), "off");
    return IntStream.range(0, rows.size())
        .mapToObj(
            i ->
                DynamicTest.dynamicTest(
                    rows.get(i)[2], () -> verify(tuning.rules().get(i), rows.get(i)[0])));
  }

  private static void verify(RuleTuning rule, String expected) {
    Verdict verdict = rule.verdict();

    assertThat(verdict.kind().label()).as(verdict.reason()).isIn(List.of(expected.split(", ", -1)));
    assertThat(List.of(rule.score(), rule.delivery().notified()))
        .allMatch(score -> score.detectsAnything() == (verdict.kind() == Kind.DETECTS));
  }
}
