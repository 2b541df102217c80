package dev.skew.rehearse.monitor;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.monitor.KubeNode.Condition;
import dev.skew.rehearse.monitor.KubeNode.Taint;
import dev.skew.world.topology.NodeId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The series of kube-state-metrics for one node. */
final class KubeNodeMetrics {

  static final Metric CREATED =
      Metric.gauge("kube_node_created", "Creation time of the node in seconds since the epoch.");
  static final Metric ROLE = Metric.gauge("kube_node_role", "The role of the node.");
  static final Metric UNSCHEDULABLE =
      Metric.gauge("kube_node_spec_unschedulable", "Whether the node is cordoned.");
  static final Metric TAINT = Metric.gauge("kube_node_spec_taint", "A taint of the node.");
  static final Metric CONDITION =
      Metric.gauge(
          "kube_node_status_condition", "The conditions of the node; 1 for the current status.");
  static final Metric CAPACITY =
      Metric.gauge("kube_node_status_capacity", "The resources of the node.");
  static final Metric ALLOCATABLE =
      Metric.gauge("kube_node_status_allocatable", "The resources of the node that pods can use.");

  private final Labels node;
  private final Labels role;
  private final Labels cpu;
  private final Labels memory;
  private final Labels pods;
  private final Map<Condition, KubeCondition> conditions = new EnumMap<>(Condition.class);
  private final Map<Taint, Labels> taints = new EnumMap<>(Taint.class);

  KubeNodeMetrics(NodeId id, String roleName) {
    node = Labels.of("node", id.name());
    role = node.with("role", roleName);
    cpu = node.with("resource", "cpu").with("unit", "core");
    memory = node.with("resource", "memory").with("unit", "byte");
    pods = node.with("resource", "pods").with("unit", "integer");
    for (Condition each : Condition.values()) {
      conditions.put(each, new KubeCondition(node.with("condition", each.label()), "status"));
    }
    for (Taint each : Taint.values()) {
      taints.put(each, node.with("key", each.key()).with("effect", each.effect()));
    }
  }

  List<Labels> failureSeries() {
    return taints.values().stream().map(each -> each.with(Labels.NAME, TAINT.name())).toList();
  }

  void collect(MetricWriter page, KubeNode state, long createdSeconds) {
    page.count(CREATED, node, createdSeconds);
    page.flag(ROLE, role, true);
    page.flag(UNSCHEDULABLE, node, state.isUnschedulable());
    taints.forEach((taint, labels) -> page.countIfAny(TAINT, labels, state.has(taint) ? 1 : 0));
    conditions.forEach((type, series) -> series.collect(page, CONDITION, state.status(type)));
    collectResources(page, CAPACITY, state.capacity());
    collectResources(page, ALLOCATABLE, state.allocatable());
  }

  private void collectResources(MetricWriter page, Metric metric, KubeNode.Resources resources) {
    page.count(metric, cpu, resources.cores());
    page.count(metric, memory, resources.memoryBytes());
    page.count(metric, pods, resources.pods());
  }
}
