package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.stream.Stream;

/** A node. */
public final class Node extends ObjectWithStatus<Node.Spec, Node.Status> {
  public static final String MEMORY_PRESSURE = "MemoryPressure";
  public static final String DISK_PRESSURE = "DiskPressure";
  public static final String PID_PRESSURE = "PIDPressure";
  public static final String HOSTNAME = "kubernetes.io/hostname";
  public static final String ZONE = "topology.kubernetes.io/zone";

  /**
   * What operators have set.
   *
   * @param taints the taints, without those that follow from its state
   */
  public record Spec(boolean isUnschedulable, List<Taint> taints) {}

  /** What its kubelet registered. */
  public record Status(String ip, Resources capacity, Resources allocatable, int maxPods) {}

  private List<Taint> conditionTaints = List.of();
  private long heartbeatNanos;

  Node(Manifest manifest) {
    super(
        manifest,
        fields ->
            new Spec(
                fields.at("spec", "unschedulable").flag(),
                fields.at("spec", "taints").list(Taint::read).stream()
                    .filter(each -> !each.isManaged())
                    .toList()),
        new Status("", Resources.NONE, Resources.NONE, 0));
  }

  /** The taints of operators, then those that follow from its conditions. */
  public List<Taint> taints() {
    return spec().taints().isEmpty()
        ? conditionTaints
        : Stream.concat(spec().taints().stream(), conditionTaints.stream()).distinct().toList();
  }

  public void setConditionTaints(List<Taint> taints) {
    conditionTaints = changed(conditionTaints, List.copyOf(taints));
  }

  /** When its kubelet last renewed its lease. */
  public long heartbeatNanos() {
    return heartbeatNanos;
  }

  public void renewLease(long nowNanos) {
    heartbeatNanos = nowNanos;
  }
}
