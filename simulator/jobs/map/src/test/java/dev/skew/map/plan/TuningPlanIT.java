package dev.skew.map.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.kernel.text.BadFileException;
import dev.skew.map.trial.Experiment;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TuningPlanIT {

  private static final long MINUTE = 60_000;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "etcd_server_has_leader == 0; etcd",
        "up{job=~\"etcd|mysql\"} == 0; etcd mysql",
        "rate(cassandra_storage_totalhints[1m]) > 0; store",
        "errors:rate5m > 0; services",
        "rate(http_client_request_duration_seconds_count[1m]) < 1; services clients",
        "rate(http_client_request_duration_seconds_count{server_address=\"etcd\"}[1m]) < 1; etcd",
        "node_timex_sync_status == 0; clocks",
        "node_load5 > 4; hosts",
        "up == 0; hosts",
        "absent(mysql_up); mysql",
        "vector(1); ''",
        "kube_pod_info > 0; kubernetes",
        "container_memory_working_set_bytes > 0; kubernetes",
        "kubelet_volume_stats_used_bytes > 0; kubernetes",
        "probe_success == 0; application",
        "queue_messages > 1000; application",
        "rate(http_client_request_duration_seconds_count{error_type=\"429\"}[1m]) > 0; application",
        "redis_up > 0; ''"
      })
  void systemsFollowFromTheSelectors(String expression, String systems) throws BadFileException {
    List<Experiment> experiments = plan(ruleSet(expression, "1m")).experiments();

    assertThat(String.join(" ", experiments.stream().map(each -> each.scenario().name()).toList()))
        .isEqualTo(systems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "rate(node_cpu_seconds_total{mode=\"iowait\"}[5m]) > 0.2; host-disk-saturated; ''",
        "node_load5 / count without (cpu, mode) (node_cpu_seconds_total) > 2; host-load-high host-load-extreme; ''",
        "(node_load5 or 0 * absent(node_load5)) > 8; host-load-high host-load-extreme; ''",
        "up == 0; host-down host-reboot-loop; host-vanished",
        "pekko_cluster_members_up_count < 3; pekko-oldest-down pekko-majority-down pekko-oldest-cut-off; ''",
        "pekko_cluster_members_unreachable_count > 0; ''; pekko-oldest-down pekko-majority-down pekko-oldest-cut-off",
        "rate(node_network_receive_bytes_total[5m]) > 1e9; ''; host-down",
        "rate(nginx_ingress_controller_requests{status=~\"4..\"}[5m]) > 0; app-some-404 app-all-404; app-outage",
        "rate(nginx_ingress_controller_requests{status=~\"[45]..\"}[5m]) > 0 and on () sum(rate(nginx_ingress_controller_requests[5m])) > 1; app-few-errors app-errors app-outage app-one-error; app-traffic-stopped",
        "sum(rate(nginx_ingress_controller_requests[5m])) == 0; app-traffic-stopped; app-outage",
        "kube_job_status_failed > 0; job-failing; deployment-down job-suspended",
        "kube_node_info unless on () count(up{job=\"kubelet\"} == 1); node-not-ready kubelet-vanished; deployment-down"
      })
  void onlyAimedFaultsAndAFewThatShowGapsRun(String expression, String aimed, String others)
      throws BadFileException {
    RuleSet rules = ruleSet(expression, "1m");
    TuningPlan plan = plan(rules);
    List<PlannedFault> hits = plan.aimedAt(rules.alerts().get(0));

    assertThat(names(hits.stream())).isEqualTo(aimed);
    assertThat(
            names(
                plan.scenarios().stream()
                    .flatMap(each -> each.faults().stream())
                    .filter(each -> !hits.contains(each))))
        .isEqualTo(others);
  }

  private static String names(Stream<PlannedFault> faults) {
    return faults.map(PlannedFault::name).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "rate(nginx_ingress_controller_requests{status=\"500\"}[5m]) > 1; kubernetes; false; true",
        "rate(nginx_ingress_controller_requests[5m]) < 2; kubernetes; true; true",
        "kube_deployment_spec_replicas < 3; application; true; true",
        "up == 0; etcd; false; false"
      })
  void aRuleIsNotHeldToTheSizeOrRoutineOfAnotherSystem(
      String expression, String scenario, boolean inFaults, boolean inRoutine)
      throws BadFileException {
    RuleSet rules = ruleSet(expression, "1m");
    TuningPlan plan = plan(rules);

    assertThat(plan.isLeftOut(rules.alerts().get(0), scenario, false)).isEqualTo(inFaults);
    assertThat(plan.isLeftOut(rules.alerts().get(0), scenario, true)).isEqualTo(inRoutine);
  }

  @Test
  void anyKnownFaultCanBeNamed() throws BadFileException {
    RuleSet rules = ruleSet("node_load5 > 4", "1m");

    TuningPlan plan = plan(rules).only(List.of("host-nic-errors", "etcd-partition"));

    assertThat(names(plan.scenarios().stream().flatMap(each -> each.faults().stream())))
        .isEqualTo("etcd-partition host-nic-errors");
    assertThat(plan.aimedAt(rules.alerts().get(0))).isEmpty();
  }

  @Test
  void eachRunLastsAsLongAsItsFaultAlsoInASavedPlan() throws Exception {
    RuleSet rules = ruleSet("(time() - job_last_success_timestamp_seconds) / 3600 > 2", "0s");
    PlannedScenario planned = plan(rules).scenarios().get(0);

    Experiment saved = Experiment.byEntry(ScenarioReader.read("saved.yaml", planned.text()));

    assertThat(saved.trials(1, 1, false))
        .extracting(each -> each.label() + " " + each.scenario().duration().toMinutes())
        .containsExactlyInAnyOrder("app-outage 15", "app-job-failing 133", "quiet 133");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "sum(increase(nginx_ingress_controller_requests{status=\"500\"}[5m])) > 20; 4",
        "sum(rate(nginx_ingress_controller_requests{status=\"500\"}[5m])) > 20; 100",
        "sum(rate(nginx_ingress_controller_requests[5m])) * 60 < 120; 20",
        "sum(rate(nginx_ingress_controller_requests[5m])) > 1000; 400",
        "sum(rate(nginx_ingress_controller_requests[5m])) < 1e6; 4",
        "queue_messages > 50000; 100"
      })
  void theTrafficLetsAbsoluteLimitsBeReached(String expression, int rate) throws BadFileException {
    assertThat(plan(ruleSet(expression, "1m")).scenarios().get(0).description())
        .isEqualTo("Users send %d requests per second.", rate);
  }

  @Test
  void runsCoverTheRangesOfRecordingRulesAndFor() throws BadFileException {
    PlanTiming timing =
        plan(ruleSet("min_over_time(errors:rate5m[10m] offset 3m) > 0", "20m"))
            .scenarios()
            .get(0)
            .timing();

    assertThat(timing.warmUpMillis()).isEqualTo(20 * MINUTE);
    assertThat(timing.faultMillis()).isBetween(40 * MINUTE, 45 * MINUTE);
  }

  @Test
  void aLongLookbackIsFilledWithHistory() throws BadFileException {
    TuningPlan plan = plan(ruleSet("max_over_time(errors:rate5m[1d]) > 0", "0s"));

    assertThat(plan.experiments().get(0).scenario().history()).hasMinutes(24 * 60 + 5);
    assertThat(plan.scenarios().get(0).timing().warmUpMillis()).isEqualTo(7 * MINUTE);
  }

  @ParameterizedTest
  @CsvSource({
    "max_over_time(errors:rate5m[30d]) > 0, 0s, lookback of 30d5m",
    "mysql_up == 0, 61m, for: 1h1m exceeds the plan's limit of 1h",
    "queue_messages > 1e300, 1h, that it needs to fire exceeds",
    "up == 0, 5h, for: 5h exceeds the plan's limit of 4h",
    "time() - job_last_success_timestamp_seconds > 86400, 1h, the 1d1h that it needs",
    "sum(mysql_up) < sum(etcd_server_has_leader), 0s, several systems"
  })
  void aRuleThatNoPlanFitsIsNotTested(String expression, String forDuration, String reason)
      throws BadFileException {
    RuleSet ruleSet = ruleSet(expression, forDuration);
    TuningPlan plan = plan(ruleSet);

    assertThat(plan.scenarios()).isEmpty();
    assertThat(plan.untested(ruleSet.alerts().get(0)).orElseThrow().reason()).contains(reason);
  }

  @Test
  void theProfileAndTheEarlierRulesAreTakenIntoAccount() throws BadFileException {
    TuningPlan plan =
        TuningPlan.of(
            ruleSet("up{job=\"kube-etcd\"} == 0", "1m"),
            Optional.of(ruleSet("mysql_up == 0", "1m")),
            MonitoringProfile.builtIn("kube-prometheus").orElseThrow(),
            Model.DEFAULT,
            /* adopts= */ true);

    assertThat(plan.scenarios()).extracting(PlannedScenario::name).containsExactly("etcd", "mysql");
  }

  @Test
  void theApplicationTakesTheServiceNamesOfTheProfile() throws BadFileException {
    MonitoringProfile profile =
        MonitoringProfile.read(
            "profile.yml",
            """
            services: { checkout: shop, etcd: other }
            metrics: [micrometer, { preset: haproxy, services: [lb] }]
            """);
    TuningPlan plan =
        TuningPlan.of(
            ruleSet("hikaricp_connections_pending{job=\"shop\"} > 0", "1m"),
            Optional.empty(),
            profile,
            Model.DEFAULT,
            /* adopts= */ true);

    assertThat(plan.experiments()).hasSize(1);
    assertThat(plan.experiments().get(0).scenario().machinery().services().edgeNames())
        .contains("lb:checkout", "checkout:mysql", "orders:payments");
  }

  @Test
  void theServiceOfAWorkersPresetConsumesTheQueue() throws BadFileException {
    TuningPlan plan =
        TuningPlan.of(
            ruleSet("rate(sidekiq_jobs_failed_total[5m]) > 0.1", "1m"),
            Optional.empty(),
            MonitoringProfile.read("p.yml", "metrics: [{ preset: sidekiq, services: [worker] }]"),
            Model.DEFAULT,
            /* adopts= */ true);

    assertThat(plan.experiments().get(0).scenario().machinery().services().edgeNames())
        .contains("emails:worker");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "probe_success == 0, kube_job_status_failed > 0; kube_deployment_status_replicas_available == 0",
        "up == 0, changes(up[5m]) > 2; absent(up{job=\"node\"})"
      })
  void aGroupIsScoredOnlyOnTheFaultsThatWouldRunForItAlone(String own, String other) {
    RuleSet both = alerts(own + ", " + other);
    List<Rule.Alerting> group = both.alerts().subList(0, both.alerts().size() - 1);

    assertThat(plan(both).relevantTo(group))
        .containsExactlyInAnyOrderElementsOf(
            plan(alerts(own)).scenarios().stream()
                .flatMap(each -> each.faults().stream())
                .map(PlannedFault::name)
                .toList());
  }

  private static RuleSet alerts(String expressions) {
    return AlertCases.ruleSet(
        Stream.of(expressions.split(", ", -1))
            .map("{alert: A, expr: '%s'}"::formatted)
            .toArray(String[]::new));
  }

  private static TuningPlan plan(RuleSet ruleSet) {
    return TuningPlan.of(
        ruleSet, Optional.empty(), MonitoringProfile.DEFAULT, Model.DEFAULT, /* adopts= */ true);
  }

  private static RuleSet ruleSet(String expression, String forDuration) throws BadFileException {
    String text =
        """
        groups:
        - name: g
          rules:
          - record: errors:rate5m
            expr: rate(http_server_request_duration_seconds_count{http_response_status_code=~"5.."}[5m])
          - {alert: A, expr: '%s', for: %s}
        """
            .formatted(expression, forDuration);
    return RuleSet.of(RuleFile.read("r.yml", text, RuleFile.Dialect.DEFAULT), Routing.usual());
  }
}
