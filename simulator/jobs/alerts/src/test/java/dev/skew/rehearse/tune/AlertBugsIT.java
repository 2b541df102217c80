package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.AlertCases;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.testkit.Soak;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Defects that real teams had to fix, each as a broken and a good rule. A row has a broken rule,
 * its verdict, a part of the reason, and a part of the recommended expression. No good rule may
 * need a change.
 */
@Order(2)
@Tag(Soak.LONG)
class AlertBugsIT {

  /** Leaves only the events of the catalogs. */
  private static final String CATALOG_EVENTS =
      Stream.of(RoutineEvent.values())
          .map(each -> each.label() + "=0")
          .collect(Collectors.joining(","));

  private static final String OF_CLUSTERS =
      "no-limit pinned-autoscaler job-retry duplicate-series timestamp-as-age";
  private static final String OF_CRASH_LOOPS = "crash-loop-resets one-pod-crash-loop";
  private static final String OF_APPLICATIONS = "low-traffic name-contradicts-selector";
  private static final String OF_HOSTS = "single-event reserved-blocks";

  private static final String CLUSTERS =
      """
      BrokenMemoryNearLimit     | always-fires      | a container has no limits     | > 0) > 0.85
      BrokenAutoscalerAtCeiling | always-fires      | pinned-autoscaler             | spec_min_replicas
      BrokenBatchFailed         | noisy             | succeeds on its second        | kube_job_failed{condition="true"}
      BrokenMemoryOfLimit       | fails-to-evaluate | (container-restart)           | max by (namespace, pod, container) (container_memory
      BrokenBackupOverdue       | always-fires      | Unix time                     | -
      """;
  private static final String CRASH_LOOPS =
      """
      BrokenBackOff             | missed            | 'for: 10m' keeps resetting    | max_over_time(
      BrokenRestartsOfTeam      | missed            | one-pod-crash-loop            | -
      """;
  private static final String HOSTS =
      """
      BrokenOomKill             | detects           | not the smaller host-oom-kill | -
      BrokenDiskAlmostFull      | missed            | took the value to 0.05        | node_filesystem_avail_bytes /
      """;
  private static final String APPLICATIONS =
      """
      BrokenErrorShare          | noisy             | quiet-hour                    | [5m])) > 100 / 300
      BrokenServerErrors5xx     | missed            | the name says 5xx             | -
      """;

  @TestFactory
  Stream<DynamicTest> anUntidyCluster() {
    return verdicts(
        OF_CLUSTERS,
        "pod-memory-very-high,autoscaler-at-maximum,job-failing",
        CATALOG_EVENTS,
        CLUSTERS);
  }

  @TestFactory
  Stream<DynamicTest> crashLoops() {
    return verdicts(OF_CRASH_LOOPS, "one-pod-crash-loop,pod-crashing-image", "off", CRASH_LOOPS);
  }

  @TestFactory
  Stream<DynamicTest> rulesThatWorkOnlyByLuck() {
    return verdicts(
        "fragile-rules",
        "pod-wrong-image,pod-crash-loop,one-pod-crash-loop,pod-crashing-image",
        CATALOG_EVENTS,
        """
        BrokenPendingByOwner  | fails-to-evaluate | (second-kube-state-metrics) | created_by_name) (kube_pod_info)
        BrokenStuckRestarting | missed            | 'for: 8m' keeps resetting   | max_over_time(
        """);
  }

  @TestFactory
  Stream<DynamicTest> hosts() {
    return verdicts(OF_HOSTS, "host-oom-kill,host-oom-loop,host-disk-filling", "off", HOSTS);
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> aQuietHour() {
    return verdicts(OF_APPLICATIONS, "app-errors,app-some-404", CATALOG_EVENTS, APPLICATIONS);
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> aHistogramWithItsOwnBuckets() {
    return verdicts("own-buckets", "app-stalled", "off", "");
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> allFaultsAndEventsGiveTheSameVerdicts() {
    return verdicts(
        String.join(" ", OF_CLUSTERS, OF_CRASH_LOOPS, OF_HOSTS, OF_APPLICATIONS, "restart-storm"),
        "",
        "pause=7",
        CLUSTERS + CRASH_LOOPS + HOSTS + APPLICATIONS);
  }

  private static Stream<DynamicTest> verdicts(
      String files, String faults, String rates, String table) {
    RuleSet rules =
        RuleSet.of(
            Stream.of(files.split(" ", -1))
                .flatMap(
                    each ->
                        AlertCases.read(AlertCases.text("bugs/" + each + ".yml"), Routing.usual())
                            .groups()
                            .stream())
                .toList(),
            Routing.usual());
    Tuning tuning =
        Tunings.tune(
            TuningPlan.of(
                    rules,
                    Optional.empty(),
                    MonitoringProfile.DEFAULT,
                    Model.DEFAULT,
                    /* adopts= */ true)
                .only(faults.isEmpty() ? List.of() : List.of(faults.split(",", -1)))
                .setup(rules, Seeds.of(1, 2)),
            rates);
    Map<String, String[]> rows =
        table
            .lines()
            .map(line -> line.split(" +\\| ", -1))
            .collect(Collectors.toMap(row -> row[0], row -> row));
    assertThat(rules.names()).containsAll(rows.keySet());
    return tuning.rules().stream()
        .map(
            rule ->
                dynamicTest(
                    rule.name(),
                    () ->
                        verify(
                            rule,
                            rows.getOrDefault(
                                rule.name(), new String[] {"", "detects", "", "-"}))));
  }

  private static void verify(RuleTuning rule, String[] row) {
    assertThat(rule.verdict().kind().label()).as(rule.verdict().reason()).isEqualTo(row[1]);
    assertThat(rule.verdict().reason()).contains(row[2]);
    if (row[3].equals("-")) {
      assertThat(rule.advice().map(each -> each.variant().rule().expression()))
          .isIn(Optional.empty(), Optional.of(rule.rule().expression()));
    } else {
      Rule.Alerting corrected = Tunings.recommended(rule);
      assertThat(PromqlEngine.format(corrected.expression())).contains(row[3]);
      assertThat(corrected.forMillis()).isEqualTo(rule.rule().forMillis());
    }
  }
}
