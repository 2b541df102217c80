package dev.skew.system.kubernetes.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.observe.dashboard.Panel;
import dev.skew.observe.dashboard.Row;
import dev.skew.observe.dashboard.Severity;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.monitor.ScrapedScenario;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
  private static final ScrapedScenario HEALTHY = ObjectsScenario.run("");
  private static final ScrapedScenario FAILING =
      ScrapedScenario.of(
          """
          name: failing
          duration: 3m
          topology: { nodes: [{ role: kubernetes, count: 2 }] }
          kubernetes:
            images:
              - { name: leaky, memory: 60Mi, leaks: 1Mi, cpu: 500m }
              - { name: broken, runs: 2s, exitCode: 3 }
            objects:
              - kind: Deployment
                metadata: { name: leaky }
                spec:
                  template:
                    spec:
                      nodeName: kubernetes-0
                      containers: [{ resources: { limits: { cpu: 100m, memory: 70Mi } } }]
              - kind: Deployment
                metadata: { name: huge }
                spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 500 } } }] } } }
              - kind: Job
                metadata: { name: broken }
                spec: { backoffLimit: 1, template: { spec: { nodeName: kubernetes-0 } } }
          timeline:
            - { at: 60s, fault: chaos node crash --nodes kubernetes-1 }
          """);

  @Test
  void theViewOfMachinesIsOff() {
    assertThat(HEALTHY.series("kube_pod_info{created_by_kind!=\"Job\"}", 90)).hasSize(3);
    assertThat(HEALTHY.series("kube_deployment_spec_replicas", 90))
        .extracting(each -> each.get("deployment"))
        .containsExactly("web");
  }

  @Test
  void usageJoinsWithRequestsAndThePodRepeatsItsContainers() {
    String share =
        """
        sum by (pod) (container_memory_working_set_bytes{container="web"})
          / sum by (pod) (kube_pod_container_resource_limits{resource="memory"})""";

    assertThat(HEALTHY.series(share + " < 1", 90)).hasSize(2);
    assertThat(HEALTHY.sum("container_memory_rss{container=\"\"}", 90))
        .isEqualTo(HEALTHY.sum("container_memory_rss{image!=\"\"}", 90));
    assertThat(HEALTHY.series("container_cpu_cfs_periods_total", 90))
        .extracting(each -> each.get("container"))
        .containsExactly("web", "web");
  }

  @Test
  void onlyTheNodeThatMountsAVolumeReportsIt() {
    assertThat(HEALTHY.series("kubelet_volume_stats_used_bytes", 90)).hasSize(1);
    assertThat(HEALTHY.sum("deriv(kubelet_volume_stats_available_bytes[1m])", 90))
        .isCloseTo(-1024, within(1.0));
  }

  @Test
  void aServiceHasTheAddressesOfItsPods() {
    assertThat(HEALTHY.series("kube_endpoint_address{endpoint=\"web\",ready=\"true\"}", 90))
        .extracting(each -> each.get("ip"))
        .containsExactlyInAnyOrderElementsOf(
            HEALTHY.series("kube_pod_info{pod=~\"web.*\"}", 90).stream()
                .map(each -> each.get("pod_ip"))
                .toList());
  }

  @Test
  void anAutoscalerHasItsReplicasFromTheFirstScrape() {
    assertThat(
            HEALTHY.sum(
                "min_over_time(kube_horizontalpodautoscaler_status_current_replicas[5m])", 90))
        .isEqualTo(2);
  }

  @Test
  void theNextRunOfACronJobFollowsItsLast() {
    assertThat(
            HEALTHY.sum(
                "kube_cronjob_next_schedule_time - kube_cronjob_status_last_schedule_time", 90))
        .isEqualTo(60);
  }

  @Test
  void aRestartedContainerHasNewSeriesButItsPodKeepsCounting() {
    assertThat(
            FAILING.sum(
                "kube_pod_container_status_last_terminated_reason{reason=\"OOMKilled\"}", 180))
        .isEqualTo(1);
    assertThat(FAILING.series("last_over_time(container_memory_rss{container=\"leaky\"}[3m])", 180))
        .hasSizeGreaterThan(1);
    assertThat(FAILING.sum("resets(container_cpu_usage_seconds_total{pod=~\"leaky.*\"}[3m])", 180))
        .isZero();
  }

  @Test
  void aContainerAtItsLimitIsThrottled() {
    assertThat(FAILING.sum("rate(container_cpu_usage_seconds_total{container=\"leaky\"}[40s])", 45))
        .isCloseTo(0.1, within(0.02));
    assertThat(
            FAILING.sum(
                "container_cpu_cfs_throttled_periods_total / container_cpu_cfs_periods_total", 45))
        .isEqualTo(1);
  }

  @Test
  void anUnscheduledPodHasRequestsButNoContainerStatus() {
    assertThat(FAILING.series("{pod=~\"huge.*\"}", 180))
        .extracting(Labels::metric)
        .contains("kube_pod_status_unschedulable", "kube_pod_container_resource_requests")
        .doesNotContain("kube_pod_container_status_waiting", "kube_pod_start_time");
  }

  @Test
  void aFailedJobCountsOneForItsReason() {
    assertThat(FAILING.sum("kube_job_failed{condition=\"true\"}", 180)).isEqualTo(1);
    assertThat(FAILING.sum("kube_job_status_failed{reason=\"BackoffLimitExceeded\"}", 180))
        .isEqualTo(1);
    assertThat(FAILING.series("kube_job_complete or kube_job_status_completion_time", 180))
        .isEmpty();
  }

  @Test
  void bothPagesOfAKubeletAreDownWithItsNode() {
    assertThat(FAILING.series("up{instance=\"kubernetes-1:10250\"} == 0", 90))
        .extracting(each -> each.get("job"))
        .containsExactlyInAnyOrder("kubelet", "cadvisor");
  }

  @Test
  void aHealthyClusterAnticipatesTheReasonsOfFailures() {
    Function<Labels, Labels> kind =
        each -> each.keeping(List.of(Labels.NAME, "reason", "condition", "key", "effect"));

    assertThat(FAILING.monitoring().series().select(List.of(), 0, Long.MAX_VALUE))
        .extracting(each -> kind.apply(each.labels()))
        .filteredOn(each -> each.metric().startsWith("kube"))
        .isSubsetOf(
            RunCoverage.series(HEALTHY.monitoring()).stream().map(kind).distinct().toList());
  }

  @Test
  void theDashboardShowsEachFailure() {
    Monitoring monitoring = FAILING.monitoring();

    assertThat(
            monitoring
                .dashboards()
                .view("workloads", monitoring.series(), monitoring.millisAt(180 * SimTime.SECOND))
                .panels())
        .flatExtracting(Panel::rows)
        .filteredOn(row -> row.severity().compareTo(Severity.OK) > 0)
        .extracting(Row::label)
        .contains("default/huge", "default/Unschedulable", "default/leaky", "kubernetes-1");
  }
}
