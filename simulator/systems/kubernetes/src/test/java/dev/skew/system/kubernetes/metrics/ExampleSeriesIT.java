package dev.skew.system.kubernetes.metrics;

import static dev.skew.kernel.Checks.check;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.ProfileProposal;
import dev.skew.rehearse.monitor.GeneratedListing;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ProfileWarnings;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExampleSeriesIT {
  private static final Path RESOURCE =
      Checkout.path(
          "simulator/systems/kubernetes/src/main/resources/dev/skew/system/kubernetes/metrics/reference-series.txt");

  @Test
  void resourceListsWhatAClusterExports() throws IOException {
    ScrapedScenario run = ScrapedScenario.of(ObjectsScenario.TEXT.replace("count: 2", "count: 1"));

    GeneratedListing.assertLists(
        RESOURCE,
        getClass(),
        RunCoverage.series(run.monitoring()).stream()
            .filter(each -> each.get("job").matches("kube.*|cadvisor"))
            .map(ExampleSeriesIT::withFixedNames));
  }

  /** Generated names would change the resource with every change of a controller. */
  private static Labels withFixedNames(Labels series) {
    Map<String, String> labels = series.toMap();
    labels.replaceAll(
        (name, value) ->
            value
                .replaceAll("[0-9a-f]{64}", "c0ffee")
                .replaceAll("[0-9a-f]{8}-[-0-9a-f]{27}", "0d1e")
                .replaceAll("^10\\.(244|96)\\..*", "10.$1.0.2")
                .replaceAll("^report-\\d+", "report-29000000")
                .replaceAll("^(web|store)-[4-9bcdf]{2,}", "$1-5d8f7c9b4")
                .replaceAll("^(\\w+-\\w{8,9})-\\w{5}$", "$1-x2k9p"));
    // The plan of skew tune has all limits in one quota.
    labels.replace("namespace", "other", "default");
    labels.replace("resourcequota", "compute", "pods");
    return Labels.of(labels);
  }

  private static List<RuleGroup> rule(String expression) throws Exception {
    String file = "groups: [{name: g, rules: [{alert: A, expr: '%s'}]}]".formatted(expression);
    return RuleFile.read("rules.yml", file, RuleFile.Dialect.DEFAULT).groups();
  }

  private static RuleCoverage check(String expression, MonitoringProfile profile) throws Exception {
    List<RuleGroup> groups = rule(expression);
    return ReferenceSeries.coverage(groups, profile).of(groups.get(0).rules().get(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      kube_job_failed > 0 | role kubernetes and a Job or CronJob
      up{job="kubelet"} == 0 | role kubernetes
      kube_deployment_status_condition{condition="Progressing",status="false"} == 1 | role kubernetes
      kube_pod_container_status_waiting_reason{reason="ImagePullBackOff"} == 1 | role kubernetes
      rate(container_cpu_cfs_throttled_periods_total[5m]) > 1 | a container with a CPU limit
      """)
  void aRunOnMachinesSaysWhatATestableRuleNeeds(String expression, String need) throws Exception {
    ScrapedScenario run =
        ScrapedScenario.of(
            """
            name: machines
            duration: 30s
            topology: { nodes: [{ role: service, service: web }] }
            services: { graph: [{ name: web }] }
            """);
    List<RuleGroup> groups = rule(expression);

    RuleCoverage coverage =
        RunCoverage.of(run.monitoring(), groups, 0).of(groups.get(0).rules().get(0));

    assertThat(check(expression, MonitoringProfile.DEFAULT).isTestable()).isTrue();
    assertThat(coverage.isTestable()).isFalse();
    assertThat(coverage.reason()).contains(need);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube_deployment_status_observed_generation != kube_deployment_metadata_generation",
        "kube_node_status_condition{condition=\"PIDPressure\",status=\"true\"} == 1",
        "kube_persistentvolumeclaim_status_phase{phase=\"Lost\"} == 1",
        "increase(container_oom_events_total[5m]) > 0",
        "kube_pod_info{namespace=\"shop\"}"
      })
  void aRuleThatCannotFireIsNotTestable(String expression) throws Exception {
    RuleCoverage coverage = check(expression, MonitoringProfile.DEFAULT);

    assertThat(coverage.isTestable()).isFalse();
    assertThat(coverage.reason()).doesNotContain("needs a scenario");
  }

  @Test
  void aProfileCanScrapeCadvisorAsAPathOfTheKubelet() throws Exception {
    MonitoringProfile builtIn = MonitoringProfile.builtIn("kube-prometheus").orElseThrow();
    MonitoringProfile merged =
        MonitoringProfile.read(
            "profile.yml", "{extends: kube-prometheus, jobs: {cadvisor: kubelet}}");
    String byPath = "container_memory_rss{job=\"kubelet\",metrics_path=\"/metrics/cadvisor\"} > 1";

    assertThat(check("container_memory_rss{job=\"cadvisor\"} > 1", builtIn).isTestable()).isTrue();
    assertThat(check(byPath, builtIn).isTestable()).isFalse();
    assertThat(check(byPath, merged).isTestable()).isTrue();
    assertThat(ProfileWarnings.of(TestScenarios.read(ObjectsScenario.TEXT).withMonitoring(merged)))
        .isEmpty();
    assertThat(ProfileProposal.find(rule(byPath), builtIn)).isPresent();
  }
}
