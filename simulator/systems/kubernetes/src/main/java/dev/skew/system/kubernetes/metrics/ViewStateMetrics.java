package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * kube-state-metrics for the view with one pod per machine, without the series that could never
 * change here. {@code kube_node_info} is left out too: KubeletDown fires for a cluster that has it
 * and no scraped kubelets.
 */
final class ViewStateMetrics implements ScrapeEndpoint {

  private final KubernetesApi api;
  private final long startSeconds;
  private final Map<NodeId, ViewNodeSeries> nodes = new HashMap<>(); // never iterated
  private final Map<NodeId, ViewPodSeries> pods = new HashMap<>(); // never iterated
  private final Map<String, ViewWorkloadSeries> workloads = new HashMap<>(); // never iterated

  ViewStateMetrics(KubernetesApi api, Scenario scenario) {
    this.api = api;
    this.startSeconds = scenario.start().getEpochSecond();
  }

  @Override
  public DiscoveredTarget target() {
    return DiscoveredTarget.KUBE_STATE;
  }

  @Override
  public List<Labels> failureSeries() {
    List<Labels> series = new ArrayList<>();
    for (KubeNode node : api.nodes()) {
      series.addAll(new ViewNodeSeries(node.id(), node.role()).failureSeries());
      series.addAll(new ViewPodSeries(node.pod()).failureSeries());
    }
    return series;
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    for (KubeNode node : api.nodes()) {
      nodes
          .computeIfAbsent(node.id(), id -> new ViewNodeSeries(id, node.role()))
          .collect(page, node, startSeconds);
    }
    for (KubePod pod : api.pods()) {
      pods.compute(
              pod.id(),
              (id, known) -> known != null && known.isCurrent() ? known : new ViewPodSeries(pod))
          .collect(page, startSeconds);
    }
    for (KubeWorkload workload : api.workloads()) {
      String key = workload.isDeployment() ? "deployment" : "statefulset";
      workloads
          .computeIfAbsent(
              key + "/" + workload.name(), absent -> new ViewWorkloadSeries(key, workload.name()))
          .collect(page, workload);
    }
  }
}
