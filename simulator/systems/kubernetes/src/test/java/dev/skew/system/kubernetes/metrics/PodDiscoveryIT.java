package dev.skew.system.kubernetes.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.observe.dashboard.Figure;
import dev.skew.observe.dashboard.Panel;
import dev.skew.observe.dashboard.Row;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.ProfileWarnings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodDiscoveryIT {
  private static final String UP = "up{job=\"service\"}";
  private static final String RELEASE =
      "timeline: [{ at: 30s, fault: chaos service release --service web --version v2.2.0 }]\n";

  private static List<String> values(ScrapedScenario run, String query, String label, int second) {
    return run.series(query, second).stream().map(each -> each.get(label)).sorted().toList();
  }

  @Test
  void targetsFollowARollout() {
    ScrapedScenario run = ObjectsScenario.run(RELEASE);
    String pods = "kube_pod_container_info{container=\"web\"}";

    assertThat(values(run, UP, "pod", 20)).hasSize(2).isEqualTo(values(run, pods, "pod", 20));
    assertThat(values(run, UP, "pod", 100))
        .hasSize(2)
        .isEqualTo(values(run, pods, "pod", 100))
        .doesNotContainAnyElementsOf(values(run, UP, "pod", 20));
    assertThat(values(run, "app_build_info", "version", 100)).containsExactly("v2.2.0", "v2.2.0");
    assertThat(run.monitoring().targets())
        .filteredOn(each -> each.labels().get("job").equals("service"))
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "chaos service release --service web --version v2.2.0, web v2.2.0",
    "chaos service configure --service web --set THEME=dark, web configuration",
    "chaos kube restart --object deployment/web,"
  })
  void aRolloutIsOneMarkerIfItChangesSomething(String command, @Nullable String marker) {
    Monitoring monitoring =
        ObjectsScenario.run("timeline: [{ at: 30s, fault: " + command + " }]").monitoring();

    assertThat(
            monitoring
                .dashboards()
                .view("services", monitoring.series(), monitoring.millisAt(100 * SimTime.SECOND))
                .panels())
        .filteredOn(panel -> panel.id().equals("changes"))
        .flatExtracting(Panel::rows)
        .extracting(row -> row.label() + " on " + row.figures().get(1).value())
        .isEqualTo(marker == null ? List.of() : List.of(marker + " on 2.0"));
  }

  @Test
  void aPodThatReturnsUnderItsNameOnAnotherNodeContinuesItsTarget() {
    ScrapedScenario run =
        ScrapedScenario.of(
            """
            name: stateful
            duration: 2m
            history: 1h
            monitoring: { jobs: { service: { labels: { node: "${node}" } } } }
            topology: { nodes: [{ role: kubernetes, count: 2 }] }
            services: { graph: [{ name: db }] }
            kubernetes: { objects: [{ kind: StatefulSet, metadata: { name: db } }] }
            timeline:
              - at: 30s
                fault: >-
                  chaos kube patch --object statefulset/db --patch
                  '{spec: {template: {spec: {nodeName: kubernetes-1}}}}'
            """);

    assertThat(values(run, UP, "node", -600)).containsExactly("kubernetes-0");
    assertThat(values(run, UP + " == 1", "node", 90)).containsExactly("kubernetes-1");
  }

  @Test
  void aPodOnALostNodeStaysATargetThatIsDown() {
    ScrapedScenario run =
        ObjectsScenario.run(
            "timeline: [{ at: 30s, fault: chaos node crash --nodes kubernetes-1 }]");

    assertThat(run.series(UP + " == 0 and on (pod) kube_pod_info{node=\"kubernetes-1\"}", 100))
        .hasSize(1);
    assertThat(run.sum(UP, 100)).isEqualTo(1);
  }

  @Test
  void aProfileSeesTheMetadataOfPods() {
    ScrapedScenario run =
        ObjectsScenario.run(
            """
              namespace: shop
            monitoring:
              extends: kube-prometheus
              jobs:
                service:
                  relabel_configs:
                    - { source_labels: [__meta_kubernetes_pod_node_name], target_label: node }
                    - { source_labels: [__meta_kubernetes_pod_ip], target_label: pod_ip }
                    - { source_labels: [__meta_kubernetes_pod_label_app], target_label: app }
            """);

    assertThat(
            run.series(
                "up{namespace=\"shop\",app=\"web\",container=\"web\"} and on (namespace, pod, node, pod_ip) kube_pod_info",
                100))
        .hasSize(2);
    assertThat(ProfileWarnings.of(run.monitoring().scenario())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "kube-prometheus",
        "{ jobs: { service: '${service}' } }",
        "{ jobs: { service: apps, client: apps } }"
      })
  void theServicesDashboardGroupsPodsByService(String profile) {
    Monitoring monitoring = ObjectsScenario.run("monitoring: " + profile).monitoring();

    List<Row> rows =
        monitoring
            .dashboards()
            .view("services", monitoring.series(), monitoring.millisAt(100 * SimTime.SECOND))
            .panels()
            .get(0)
            .rows();

    assertThat(rows).extracting(Row::label).containsExactly("web");
    assertThat(rows.get(0).figures()).allMatch(Figure::isKnown);
  }
}
