package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubeNode.Condition;
import dev.skew.rehearse.monitor.KubeNode.Taint;
import dev.skew.world.topology.NodeId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The series of kube-state-metrics for a machine. */
final class ViewNodeSeries {

  private final Labels node;
  private final Labels role;
  private final Labels cpu;
  private final Labels memory;
  private final Labels pods;
  private final Map<Condition, ViewCondition> conditions = new EnumMap<>(Condition.class);
  private final Map<Taint, Labels> taints = new EnumMap<>(Taint.class);

  ViewNodeSeries(NodeId id, String roleName) {
    node = Labels.of("node", id.name());
    role = node.with("role", roleName);
    cpu = node.with("resource", "cpu").with("unit", "core");
    memory = node.with("resource", "memory").with("unit", "byte");
    pods = node.with("resource", "pods").with("unit", "integer");
    for (Condition each : Condition.values()) {
      conditions.put(each, new ViewCondition(node.with("condition", each.label()), "status"));
    }
    for (Taint each : Taint.values()) {
      taints.put(each, node.with("key", each.key()).with("effect", each.effect()));
    }
  }

  List<Labels> failureSeries() {
    return taints.values().stream()
        .map(each -> each.with(Labels.NAME, NodeSeries.TAINT.name()))
        .toList();
  }

  void collect(MetricWriter page, KubeNode state, long createdSeconds) {
    page.count(NodeSeries.CREATED, node, createdSeconds);
    page.flag(NodeSeries.ROLE, role, true);
    page.flag(NodeSeries.UNSCHEDULABLE, node, state.isUnschedulable());
    taints.forEach(
        (taint, labels) -> page.countIfAny(NodeSeries.TAINT, labels, state.has(taint) ? 1 : 0));
    conditions.forEach(
        (type, series) -> series.collect(page, NodeSeries.CONDITION, state.status(type)));
    collectResources(page, NodeSeries.CAPACITY, state.capacity());
    collectResources(page, NodeSeries.ALLOCATABLE, state.allocatable());
  }

  private void collectResources(MetricWriter page, Metric metric, KubeNode.Resources resources) {
    page.count(metric, cpu, resources.cores());
    page.count(metric, memory, resources.memoryBytes());
    page.count(metric, pods, resources.pods());
  }
}
