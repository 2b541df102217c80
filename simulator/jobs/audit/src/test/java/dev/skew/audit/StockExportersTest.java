package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StockExportersTest {
  private static Team onStack(String expression) {
    return new Team(
        Map.of(
            "install.sh",
            "helm install main a/kube-prometheus-stack -n ops --version 67.0.0",
            "rules.yaml",
            """
            kind: PrometheusRule
            metadata: { name: web, namespace: shop, labels: { release: main } }
            spec: { groups: [{ name: web, rules: [{ alert: Odd, expr: '%s' }] }] }
            """
                .formatted(expression)));
  }

  @ParameterizedTest
  @CsvSource({
    "node_memory_Memavailable_bytes, warning missing-series",
    "node_filesystem_avail_byte, warning missing-series",
    "node_memory_MemAvailable_bytes, ''",
    "node_memory_Zswap_bytes, ''"
  })
  void onlyASlipInTheNameIsReported(String metric, String findings) {
    assertThat(Team.ON_COMPOSE.replacing("node_load5", metric).findings()).isEqualTo(findings);
  }

  @ParameterizedTest
  @CsvSource({
    "kube_deployment_replicas_available, true",
    "container_cpu_usage_percent, true",
    "node_systemd_unit_state, true",
    "kube_deployment_status_replicas_available, false",
    "kube_customresource_backup_info, false",
    "container_oom_events_total, false"
  })
  void theExportersOfAStackHaveOnlyTheirStockMetrics(String metric, boolean isReported) {
    String findings = onStack(metric + " > 1").findings();

    assertThat(findings.matches(".*(not-exported|dropped-metric).*")).isEqualTo(isReported);
  }

  @Test
  void theLabelsOfObjectsNeedAnAllowlist() {
    Team team = onStack("kube_pod_labels{label_app=\"web\"} > 0");

    assertThat(team.findings()).contains("error missing-series");
    assertThat(team.adding("install.sh", " -f private.yaml").findings())
        .doesNotContain("missing-series");
    assertThat(team.adding("more.sh", "helm install more a/kube-state-metrics").findings())
        .contains("warning missing-series");
    assertThat(
            team.adding(
                    "install.sh", " --set kube-state-metrics.metricLabelsAllowlist[0]=pods=[app]")
                .findings())
        .doesNotContain("missing-series");
  }

  @ParameterizedTest
  @CsvSource({"kube_pod_labels", "kube_namespace_annotations"})
  void aJoinWithTheMetadataOfObjectsNeedsAnAllowlist(String metric) {
    Team team = onStack("kube_pod_info * on (namespace) group_left (label_app) " + metric + " > 0");

    assertThat(team.findings()).contains("error missing-series");
    assertThat(team.replacing(" --version 67.0.0", "").findings()).contains("error missing-series");
    assertThat(team.replacing("67.0.0", "45.0.0").findings()).doesNotContain("missing-series");
    assertThat(team.adding("install.sh", " --set kube-state-metrics.image.tag=v2.9.2").findings())
        .doesNotContain("missing-series");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kube_pod_labels                        | metricLabelsAllowlist: ["nodes=[*]"]                  | pods
          kube_pod_labels{label_app="a"}         | metricLabelsAllowlist: ["nodes=[app]", "pods=[team]"] | label_app for pods
          kube_pod_labels{label_app="a"}         | metricLabelsAllowlist: ["*=[team]"]                   | label_app for pods
          kube_pod_annotations{annotation_a="a"} | metricAnnotationsAllowList: ["pods=[b]"]              | annotation_a for pods
          kube_pod_labels                        | extraArgs: ["--metric-labels-allowlist=nodes=[a]"]    | pods
          kube_pod_labels{label_app!="a"}        | metricLabelsAllowlist: ["pods=[team]"]                |
          kube_pod_labels{label_app="a"}         | metricLabelsAllowlist: ["nodes=[a],pods=[b,app]"]     |
          kube_pod_labels{label_app="a"}         | metricLabelsAllowlist: ["*=[*]"]                      |
          kube_pod_labels{label_a_io_my_app="a"} | metricLabelsAllowlist: ["pods=[a.io/myApp]"]          |
          kube_pod_labels{label_app="a"}         | metricLabelsAllowlist: ["pods=[${LABELS}]"]           |
          kube_pod_labels{label_app="a"}         | metricLabelsAllowlist: ["nodes=[a]", "${MORE}"]       |
          kube_pod_labels{label_app="a"}         | extraArgs: ["--metric-labels-allowlist=pods=[app]"]   |
          kube_pod_labels{label_app="a"}         | extraArgs: [--config=more.yaml]                       |
          """)
  void anAllowlistCoversOnlyWhatItLists(String selector, String values, @Nullable String lacking) {
    Team team = withStateMetrics(selector + " > 0", values);

    assertThat(team.outcome().messagesOf("missing-series"))
        .matches(lacking == null ? "" : "error: .* lacks " + lacking);
  }

  @Test
  void anExclusionByTheLabelsOfObjectsFiresWithoutAnAllowlist() {
    assertThat(onStack("kube_pod_info unless on (pod) kube_pod_labels").findings())
        .doesNotContain("error missing-series");
  }

  @Test
  void aCurrentStackRulesOutTheOldLabelOfContainers() {
    Team team = onStack("container_memory_working_set_bytes{container_name=\"web\"} > 9");

    assertThat(team.findings()).contains("warning removed-metric");
    assertThat(team.replacing("67.0.0", "9.4.0").findings()).contains("note removed-metric");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kube_pod_info      | collectors: [nodes]                                | true
          kube_resourcequota | collectors: [nodes]                                | true
          kube_pod_info      | metricDenylist: [kube_pod_info]                    | true
          kube_pod_info      | metricDenylist: [pod_in]                           | true
          kube_pod_info      | metricAllowlist: [kube_node_.*]                    | true
          kube_pod_info      | extraArgs: [--metric-denylist=kube_pod_.+]         | true
          kube_pod_info      | collectors: [nodes, pods]                          | false
          kube_ingress_info  | collectors: [ingresses]                            | false
          kube_pod_info      | collectors: []                                     | false
          kube_pod_info      | collectors: [nodes], extraArgs: [--resources=pods] | false
          kube_pod_info      | collectors: [nodes, "${MORE}"]                     | false
          kube_pod_info      | metricDenylist: [^pod_info, kube_pod_info_x]       | false
          kube_pod_info      | metricAllowlist: [kube_node_info, kube_pod]        | false
          """)
  void theValuesOfStateMetricsCanLeaveOutAMetric(String metric, String values, boolean isDropped) {
    Team team = withStateMetrics(metric + " > 1", values);

    assertThat(team.outcome().messagesOf("dropped-metric")).matches(isDropped ? "error: .*" : "");
  }

  @ParameterizedTest
  @CsvSource({"nodes, error dropped-metric", "pods, ''"})
  void theFlagsOfOwnStateMetricsCountToo(String resources, String defects) {
    Team team =
        Clusters.WITH_OPERATOR
            .replacing(
                "image: shop", "image: kube-state-metrics, args: [--resources=" + resources + "]")
            .replacing(
                "namespace: store, name: checkout", "namespace: store, name: kube-state-metrics")
            .replacing("up{job=\"checkout\"}", "kube_pod_info");

    assertThat(team.outcome().defects()).isEqualTo(defects);
  }

  /** A stack whose chart passes these values to kube-state-metrics. */
  private static Team withStateMetrics(String expression, String values) {
    return onStack(expression)
        .adding("install.sh", " -f values.yaml")
        .adding(
            "values.yaml", Team.WITHOUT_CONTROL_PLANE + "kube-state-metrics: { " + values + " }");
  }
}
