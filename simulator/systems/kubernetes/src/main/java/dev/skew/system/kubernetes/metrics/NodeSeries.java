package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Taint;
import java.util.List;

/** The series of kube-state-metrics for nodes. */
final class NodeSeries {
  static final Metric INFO = Metric.gauge("kube_node_info", "Information about the node.");
  static final Metric CREATED =
      Metric.startTime(
          "kube_node_created", "Creation time of the node in seconds since the epoch.");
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

  private static final String ROLE_PREFIX = "node-role.kubernetes.io/";

  private NodeSeries() {}

  /** The condition PIDPressure is left out, because it is never true. */
  static void write(Node node, ObjectPage page) {
    Labels own = ObjectPage.identity(node);
    Node.Status status = node.status();
    page.info(INFO, own.with("internal_ip", status.ip()));
    page.time(CREATED, own, node.createdNanos());
    for (String label : node.labels().keySet()) {
      if (label.startsWith(ROLE_PREFIX)) {
        page.info(ROLE, own.with("role", label.substring(ROLE_PREFIX.length())));
      }
    }
    page.flag(UNSCHEDULABLE, own, node.spec().isUnschedulable());
    node.taints().forEach(taint -> writeTaint(own, taint, page));
    for (Condition each : node.conditions()) {
      if (!each.type().equals(Node.PID_PRESSURE)) {
        page.status(CONDITION, own.with("condition", each.type()), "status", each.status());
      }
    }
    Labels pods = own.with("resource", "pods").with("unit", "integer");
    page.resources(CAPACITY, own, status.capacity());
    page.count(CAPACITY, pods, status.maxPods());
    page.resources(ALLOCATABLE, own, status.allocatable());
    page.count(ALLOCATABLE, pods, status.maxPods());
  }

  private static void writeTaint(Labels node, Taint taint, ObjectPage page) {
    page.info(
        TAINT,
        node.with("key", taint.key()).with("value", taint.value()).with("effect", taint.effect()));
  }

  static void anticipate(Node node, ObjectPage page) {
    Labels own = ObjectPage.identity(node);
    writeTaint(own, new Taint(Taint.UNREACHABLE, "", Taint.NO_EXECUTE), page);
    for (String key :
        List.of(
            Taint.UNREACHABLE, Taint.UNSCHEDULABLE, Taint.MEMORY_PRESSURE, Taint.DISK_PRESSURE)) {
      writeTaint(own, new Taint(key, "", Taint.NO_SCHEDULE), page);
    }
  }
}
