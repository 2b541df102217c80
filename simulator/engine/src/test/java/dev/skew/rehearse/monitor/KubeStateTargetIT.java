package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.exposition.TextFormat;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubeStateTargetIT {

  private static ScrapedScenario run(String more) {
    return ScrapedScenario.of(
        """
        name: kubernetes
        duration: 2m
        topology: { nodes: [{ role: service, service: web, count: 2 }] }
        services: { graph: [{ name: web }] }
        """
            + more);
  }

  @Test
  void theLabelsOfPodsSurviveThoseOfTheTarget() {
    ScrapedScenario run = run("monitoring: { labels: { pod: '${node}', namespace: other } }");

    assertThat(run.series("kube_pod_info{namespace=\"default\"}", 60))
        .extracting(each -> each.get("pod"))
        .containsExactlyInAnyOrder("web-0", "web-1");
    assertThat(run.monitoring().page(TextFormat.PROMETHEUS))
        .containsPattern("kube_pod_info\\{.*pod=\"web-1\"");
  }

  @Test
  void aProfileCanRenameTheJobAndDisplaceItsLabels() {
    ScrapedScenario run =
        run(
            """
            monitoring:
              jobs:
                kube-state-metrics: { job_name: ksm, honor_labels: false, labels: { pod: ksm-0 } }
            """);

    assertThat(run.series("kube_pod_info{job=\"ksm\",exported_pod=\"web-0\"}", 60)).hasSize(1);
  }

  @Test
  void kubePrometheusAddsNoPodOrNamespaceToNodes() {
    assertThat(run("monitoring: kube-prometheus").series("kube_node_role", 60))
        .hasSize(2)
        .noneMatch(each -> each.has("pod") || each.has("namespace"));
  }

  @Test
  void model1KeepsItsTargets() {
    assertThat(run("model: 1").series("up", 60)).hasSize(4);
    assertThat(run("model: 2").series("up", 60)).hasSize(5);
  }

  @Test
  void aHealthyRunAnticipatesTheSeriesOfFailures() {
    List<Labels> anticipated = RunCoverage.series(run("").monitoring());

    ScrapedScenario failing =
        run(
            """
            timeline:
              - { at: 10s, fault: chaos node crash --nodes web-0 }
              - { at: 10s, fault: chaos node crash --kind kill --nodes web-1 }
            """);

    assertThat(failing.series("{job=\"kube-state-metrics\"}", 120))
        .anyMatch(each -> each.metric().equals("kube_node_spec_taint"))
        .anyMatch(each -> each.get("reason").equals("Error"))
        .isSubsetOf(anticipated);
  }
}
