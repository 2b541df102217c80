package dev.skew.rehearse.monitor;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * kube-state-metrics 2, without the series that could never change here. {@code kube_node_info} is
 * left out too: KubeletDown fires for a cluster that has it and no scraped kubelets.
 */
final class KubeStateMetrics implements Exporter {

  private final KubernetesApi api;
  private final long startSeconds;
  private final Map<NodeId, KubeNodeMetrics> nodes = new HashMap<>(); // never iterated
  private final Map<NodeId, KubePodMetrics> pods = new HashMap<>(); // never iterated
  private final Map<String, KubeWorkloadMetrics> workloads = new HashMap<>(); // never iterated

  KubeStateMetrics(KubernetesApi api, Scenario scenario) {
    this.api = api;
    this.startSeconds = scenario.start().getEpochSecond();
  }

  /** The series that appear only during a failure. */
  static List<Labels> failureSeries(Scenario scenario) {
    List<Labels> series = new ArrayList<>();
    for (Topology.Node machine : scenario.topology().nodes()) {
      if (!machine.roleName().equals(Topology.CLIENT)
          && DiscoveredTarget.isMonitored(scenario, machine)) {
        series.addAll(new KubeNodeMetrics(machine.id(), machine.roleName()).failureSeries());
        series.addAll(new KubePodMetrics(new KubePod(machine)).failureSeries());
      }
    }
    return series;
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    for (KubeNode node : api.nodes()) {
      nodes
          .computeIfAbsent(node.id(), id -> new KubeNodeMetrics(id, node.role()))
          .collect(page, node, startSeconds);
    }
    for (KubePod pod : api.pods()) {
      pods.compute(
              pod.id(),
              (id, known) -> known != null && known.isCurrent() ? known : new KubePodMetrics(pod))
          .collect(page, startSeconds);
    }
    for (KubeWorkload workload : api.workloads()) {
      String key = workload.isDeployment() ? "deployment" : "statefulset";
      workloads
          .computeIfAbsent(
              key + "/" + workload.name(), absent -> new KubeWorkloadMetrics(key, workload.name()))
          .collect(page, workload);
    }
  }
}
