package dev.skew.rehearse.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.input.ScenarioFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SystemAdoptionIT {
  private static final String MACHINES =
      """
      name: machines
      duration: 70s
      topology:
        nodes:
          - { role: service, service: edge }
          - { role: service, service: orders, count: 2 }
          - { role: service, service: payments }
          - { role: service, service: receipts }
          - { role: postgres }
          - { role: client }
      postgres: { patroni: { enabled: false } }
      services:
        graph:
          - { name: edge, ingress: { routes: [{ path: /, to: orders }] } }
          - { name: orders, endpoints: [{ name: POST /orders, calls: [payments, postgres, receipts] }] }
          - { name: receipts, messageQueue: { consumer: payments } }
          - { name: payments }
        edges:
          - { from: edge, to: orders }
          - { from: orders, to: payments }
          - { from: orders, to: receipts }
          - { from: orders, to: postgres, pool: { size: 10 } }
      workloads: [{ name: users, target: services, start: 5s, open: { rate: 2/s } }]
      monitoring: { labels: { cluster: prod } }
      """;

  private static final String PODS =
      """
      name: pods
      duration: 70s
      topology:
        nodes: [{ role: kubernetes, count: 2 }, { role: service, service: ingress }, { role: client }]
      services:
        graph:
          - name: ingress
            ingress: { host: loans.test, routes: [{ path: /, to: loans-api }] }
          - { name: loans-api }
      kubernetes:
        namespace: loans
        objects:
          - { kind: Deployment, metadata: { name: loans-api }, spec: { replicas: 2 } }
          - { kind: CronJob, metadata: { name: loans-export }, spec: { schedule: "0 3 * * *" } }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      monitoring: kube-prometheus
      """;

  private static final String[] ON_MACHINES = {
    "up{job=~\"orders|payments\", env=\"live\"} == 0",
    "rate(http_server_requests_seconds_count{job=\"orders\", status=\"503\"}[1m]) > 0",
    "rate(http_server_requests_seconds_count{app=~\"pay.*\", uri=\"/charge\"}[1m]) > 0",
    "hikaricp_connections_pending{job=\"orders\", pool=\"HikariPool-1\"} > 0",
    "haproxy_backend_active_servers{job=\"lb\", proxy=\"be_orders\"} == 0",
    "pg_stat_database_numbackends{job=\"db\", datname=\"sales\"} > 90",
    "node_filesystem_avail_bytes{job=\"hosts\", mountpoint=\"/srv\"} == 0",
    "sales_queue_depth{queue=\"receipts\"} > 100"
  };

  private static final String[] ON_PODS = {
    "kube_pod_container_status_restarts_total{namespace=\"loans\", pod=~\"loans-api(-[a-z0-9]{4,10}-[a-z0-9]{5})\"} > 0",
    "kube_pod_container_status_last_terminated_reason{namespace=\"loans\", reason=\"OOMKilled\"} > 0",
    "kube_job_status_failed{namespace=\"loans\", job_name=~\"loans-export.*\"} > 0",
    "rate(nginx_ingress_controller_requests{exported_namespace=\"loans\", ingress=\"loans-v2\", status=~\"5..\"}[2m]) > 0",
    "container_memory_working_set_bytes{job=\"kubelet\", namespace=\"loans\", container=\"app\"} > 0",
    "up{job=\"loans\", namespace=\"loans\"} == 0"
  };

  @Test
  void aSelectorThatNamesServicesReadsOnlyThose() {
    Adoption adoption =
        on(
            MACHINES,
            ON_MACHINES[0],
            ON_MACHINES[2],
            "up{job!~\"orders|node|postgres\"} == 0",
            "http_server_requests_seconds_count{service=\"orders\", status=\"429\"} > 0");

    assertThat(adoption.alerts())
        .map(each -> each.readings().stream().flatMap(one -> one.services().stream()).toList())
        .containsExactly(
            List.of("orders", "payments"),
            List.of("payments"),
            List.of("edge", "payments", "receipts"),
            List.of("orders"));
    assertThat(adoption.groups()).hasSize(1);
    assertThat(adoption.system()).map(Scenario::name).contains("machines");
    assertThat(adoption.plannedStack()).isEmpty();
    assertThat(adoption.runtimeNote()).isEmpty();
  }

  @Test
  void aNameThatTheSystemStatesDifferentlyIsMissing() {
    assertThat(
            missing(
                MACHINES,
                "up{job=\"billing\"} == 0",
                "{ record: 'job:up:sum', expr: sum by (job) (up) }",
                "job:up:sum{job=\"billing\"} == 0",
                "node_load1{cluster=\"staging\"} > 9",
                "sales_queue_depth{queue=\"mails\"} > 9",
                "http_server_requests_seconds_count{job=\"orders\", uri=\"/cart\"} > 9"))
        .containsExactly(
            "selects job=\"billing\", but the system has no such service (it has edge, orders, receipts, payments)",
            "selects job=\"billing\", but the system has no such service (it has edge, orders, receipts, payments)",
            "selects cluster=\"staging\", but the system has only \"prod\"",
            "selects queue=\"mails\", but the system has only \"receipts\"",
            "selects uri=\"/cart\", but the system has only \"/orders\"");
    assertThat(
            missing(
                PODS,
                "kube_pod_info{namespace=\"loans-prod\"} > 0",
                "up{namespace=\"loans-prod\", job=\"loans-api\"} == 0",
                "nginx_ingress_controller_requests{exported_namespace=\"cards\"} > 0",
                "kube_deployment_spec_replicas{deployment=\"cards\"} > 0",
                "kube_pod_container_status_restarts_total{pod=~\"cards-.*\"} > 0"))
        .satisfiesExactly(
            each -> assertThat(each).endsWith("\"loans-prod\", but the system has only \"loans\""),
            each -> assertThat(each).endsWith("\"loans-prod\", but the system has only \"loans\""),
            each -> assertThat(each).endsWith("\"cards\", but the system has only \"loans\""),
            each -> assertThat(each).endsWith("but the system has only \"loans-api\""),
            each -> assertThat(each).contains("pod=~\"cards-.*\"", "\"loans-api-...\""));
  }

  @Test
  void noNameIsMissingIfTheAlertMayStillFire() {
    assertThat(
            missing(
                MACHINES,
                "absent(up{job=\"billing\"})",
                "(sum(up{job=\"billing\"}) or vector(0)) < 1",
                "up{job=\"billing\"} == 0 or fraud_score > 1",
                "up{job=~\"billing|orders\"} == 0",
                "up{job=\"orders\"} == 0 unless on () up{job=\"billing\"}",
                "up{job=\"sales/orders\"} == 0",
                "up{job=\"alertmanager\"} == 0",
                "up{job=\"$job\"} == 0",
                "hikaricp_connections_pending{job=\"payments\"} > 0",
                "kube_deployment_spec_replicas{namespace=\"a\", deployment=\"cards\"} > 0",
                "http_server_requests_seconds_count{job=\"orders\", status=\"418\"} > 0"))
        .containsOnly("");
    assertThat(
            missing(
                PODS,
                "kube_pod_info{pod=\"loans-api-7d9f8b6c5d-abcde\"} > 0",
                "kube_pod_info{pod=~\"[a-z-]+-[0-9]{12}\"} > 0",
                "kube_pod_info{namespace=\"kube-system\"} > 0",
                "kube_pod_container_info{container=\"istio-proxy\"} > 0",
                "kube_statefulset_replicas{statefulset=\"db\"} > 0"))
        .containsOnly("");
  }

  @Test
  void theReasonSaysWhatTheSystemLacks() {
    Adoption adoption =
        on(
            PODS,
            "pg_up == 0",
            "up{job=\"postgres\"} == 0",
            "kube_statefulset_replicas > 0",
            "sales_queue_depth > 9",
            "rate(grpc_server_handled_total{job=\"etcd\"}[2m]) > 0");

    assertThat(adoption.alerts())
        .map(each -> each.reason(List.of()))
        .startsWith(
            "the system has no postgres targets",
            "the system has no postgres targets",
            "the system has no object that has kube_statefulset_replicas",
            "the system has no component with the signal queue_depth");
    assertThat(adoption.alerts()).noneMatch(each -> each.coverage().isTestable());
  }

  @Test
  void aJobOfAnotherNameIsAdoptedOnlyForASoleApplication() {
    assertThat(on(PODS, "up{job=\"lending\"} == 0").alerts().get(0).readings())
        .flatExtracting(Reading::services)
        .containsExactly("loans-api");
    assertThat(on(MACHINES, "up{job=\"sales/orders\"} == 0").alerts().get(0).reason(List.of()))
        .startsWith("job=\"sales/orders\" does not say which service it means");
  }

  @Test
  void aJobNameForAllServicesBindsOnlyApplications() {
    String system = PODS.replace("kube-prometheus", "{ jobs: { service: '${service}' } }");

    assertThat(
            on(
                    system,
                    "up{job=\"lending\"} == 0",
                    "nginx_ingress_controller_requests{job=\"lb\"} > 0")
                .alerts())
        .map(each -> each.reason(List.of()))
        .containsExactly("selects job=\"lending\", but the system has only \"loans-api\"", "");
  }

  @Test
  void viewsAndTheWrittenProfileShowTheSameSeriesOnMachines() throws BadFileException {
    assertAgreesWithRuns(MACHINES, ON_MACHINES);
  }

  @Test
  void viewsAndTheWrittenProfileShowTheSameSeriesInPods() throws BadFileException {
    assertAgreesWithRuns(PODS, ON_PODS);
  }

  private static void assertAgreesWithRuns(String text, String... rules) throws BadFileException {
    List<RuleGroup> groups = Adoptions.groups(rules);
    Scenario system = system(text);
    Adoption adoption = Adoption.onSystem(groups, List.of(), system, true);
    assertThat(adoption.alerts()).map(each -> each.reason(List.of())).containsOnly("");
    String profile = adoption.profileText(Optional.empty()).orElseThrow();
    Monitoring shared = run(system.withMonitoring(adoption.profile()));
    List<Labels> own =
        RunCoverage.series(run(system.withMonitoring(MonitoringProfile.read("p.yml", profile))));

    for (RuleView view : adoption.views(AlertingConfig.of(groups).alerts())) {
      List<Labels> viewed = view.labels(RunCoverage.series(shared), shared);
      for (Rule.Alerting alert : view.alerts()) {
        assertThat(new SelectorCoverage(view.groups(), viewed).of(alert).reason()).isEmpty();
        assertThat(selected(adoption.of(alert), viewed))
            .as(profile)
            .isEqualTo(selected(adoption.of(alert), own));
      }
    }
  }

  private static List<Labels> selected(AdoptedAlert alert, List<Labels> series) {
    return series.stream()
        .filter(
            each ->
                alert.readings().get(0).selector().allMatchers().stream()
                    .allMatch(matcher -> matcher.matches(each)))
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> missing(String system, String... rules) {
    return on(system, rules).alerts().stream().map(each -> each.missingName().orElse("")).toList();
  }

  private static Adoption on(String system, String... rules) {
    return Adoption.onSystem(Adoptions.groups(rules), List.of(), system(system), true);
  }

  private static Scenario system(String text) {
    return new ScenarioFile(Path.of("s.yaml"), text, ScenarioFile.parse("s.yaml", text, null))
        .asSystem();
  }

  private static Monitoring run(Scenario scenario) {
    RunRequest request = RunRequest.of(scenario, 2);
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    return monitoring;
  }
}
