package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.KubeNode.Condition;
import dev.skew.rehearse.monitor.KubeNode.Status;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Event objects of nodes and pods. Each marks a change of the state that kubelets report. */
public final class KubeEvents {

  private static final int MAX_EVENTS = 1_000;
  private static final long TIME_TO_LIVE_NANOS = 60 * SimTime.MINUTE;

  public enum Cause {
    NODE_NOT_READY("NodeNotReady", false, "Node %s status is now: NodeNotReady"),
    NODE_READY("NodeReady", false, "Node %s status is now: NodeReady"),
    DISK_PRESSURE("NodeHasDiskPressure", false, "Node %s status is now: NodeHasDiskPressure"),
    NO_DISK_PRESSURE(
        "NodeHasNoDiskPressure", false, "Node %s status is now: NodeHasNoDiskPressure"),
    MEMORY_PRESSURE(
        "NodeHasInsufficientMemory", false, "Node %s status is now: NodeHasInsufficientMemory"),
    NO_MEMORY_PRESSURE(
        "NodeHasSufficientMemory", false, "Node %s status is now: NodeHasSufficientMemory"),
    CORDONED("NodeNotSchedulable", false, "Node %s status is now: NodeNotSchedulable"),
    UNCORDONED("NodeSchedulable", false, "Node %s status is now: NodeSchedulable"),
    SCALED_UP("ScalingReplicaSet", false, "Scaled up replica set %s"),
    SCALED_DOWN("ScalingReplicaSet", false, "Scaled down replica set %s"),
    STARTED("Started", false, "Started container %s"),
    KILLING("Killing", false, "Stopping container %s"),
    PULLED("Pulled", false, "Container image \"%s\" already present on machine"),
    POD_NODE_NOT_READY("NodeNotReady", true, "Node is not ready"),
    BACK_OFF("BackOff", true, "Back-off restarting failed container %s"),
    UNHEALTHY("Unhealthy", true, "Readiness probe failed: context deadline exceeded"),
    EVICTED("TaintManagerEviction", false, "Marking for deletion Pod of container %s");

    private final String reason;
    private final boolean isWarning;
    private final String message;

    Cause(String reason, boolean isWarning, String message) {
      this.reason = reason;
      this.isWarning = isWarning;
      this.message = message;
    }

    public String reason() {
      return reason;
    }

    public String type() {
      return isWarning ? "Warning" : "Normal";
    }

    public boolean isOfPod() {
      return compareTo(STARTED) >= 0;
    }

    public boolean isOfDeployment() {
      return this == SCALED_UP || this == SCALED_DOWN;
    }
  }

  /**
   * One event of a node, of the pod of the same name, or of a deployment.
   *
   * @param container the container, or the image or replica set that the message names
   */
  public record Event(long atNanos, Cause cause, String name, String container) {
    public String message() {
      return cause.message.replace(
          "%s", cause.isOfPod() || cause.isOfDeployment() ? container : name);
    }
  }

  /** The state whose changes are events. */
  private record ObservedState(
      Status ready,
      Status disk,
      Status memory,
      boolean isCordoned,
      KubePod.State state,
      boolean isProbeFailing,
      boolean isEvicted) {

    static final ObservedState INITIAL =
        new ObservedState(
            Status.TRUE, Status.FALSE, Status.FALSE, false, KubePod.State.CREATING, false, false);

    static ObservedState of(KubeNode node) {
      KubePod pod = node.pod();
      boolean isProbeFailing =
          pod.state() == KubePod.State.RUNNING && !pod.isContainerReady() && pod.failedProbes() > 0;
      return new ObservedState(
          node.status(Condition.READY),
          node.status(Condition.DISK_PRESSURE),
          node.status(Condition.MEMORY_PRESSURE),
          node.isUnschedulable(),
          pod.state(),
          isProbeFailing,
          pod.deletionNanos().isPresent());
    }
  }

  private final Map<NodeId, ObservedState> lastObserved = new HashMap<>(); // never iterated
  private final ArrayDeque<Event> events = new ArrayDeque<>();

  /** The events of the last hour, oldest first. */
  public List<Event> list(long nowNanos) {
    return events.stream().filter(each -> nowNanos - each.atNanos() < TIME_TO_LIVE_NANOS).toList();
  }

  void observe(KubeNode node, long nowNanos) {
    ObservedState now = ObservedState.of(node);
    ObservedState before = lastObserved.getOrDefault(node.id(), ObservedState.INITIAL);
    if (now.equals(before)) {
      return;
    }
    lastObserved.put(node.id(), now);
    for (Cause cause : causes(before, now)) {
      add(new Event(nowNanos, cause, node.id().name(), node.role()));
    }
  }

  /** A rollout has replaced a pod of an earlier replica set. */
  void onReplaced(KubePod pod, String earlier, long nowNanos) {
    String name = pod.id().name();
    add(new Event(nowNanos, Cause.SCALED_UP, pod.owner(), pod.revision()));
    add(new Event(nowNanos, Cause.KILLING, name, pod.container()));
    add(new Event(nowNanos, Cause.PULLED, name, pod.image()));
    add(new Event(nowNanos, Cause.STARTED, name, pod.container()));
    add(new Event(nowNanos, Cause.SCALED_DOWN, pod.owner(), earlier));
  }

  private void add(Event event) {
    if (events.size() == MAX_EVENTS) {
      events.removeFirst();
    }
    events.addLast(event);
  }

  private static List<Cause> causes(ObservedState before, ObservedState now) {
    List<Cause> causes = new ArrayList<>();
    if (now.ready != before.ready) {
      causes.addAll(
          now.ready == Status.TRUE
              ? List.of(Cause.NODE_READY)
              : List.of(Cause.NODE_NOT_READY, Cause.POD_NODE_NOT_READY));
    }
    if (now.disk != before.disk && now.disk != Status.UNKNOWN) {
      causes.add(now.disk == Status.TRUE ? Cause.DISK_PRESSURE : Cause.NO_DISK_PRESSURE);
    }
    if (now.memory != before.memory && now.memory != Status.UNKNOWN) {
      causes.add(now.memory == Status.TRUE ? Cause.MEMORY_PRESSURE : Cause.NO_MEMORY_PRESSURE);
    }
    if (now.isCordoned != before.isCordoned) {
      causes.add(now.isCordoned ? Cause.CORDONED : Cause.UNCORDONED);
    }
    if (now.state != before.state
        && (now.state == KubePod.State.RUNNING || now.state == KubePod.State.BACKING_OFF)) {
      causes.add(now.state == KubePod.State.RUNNING ? Cause.STARTED : Cause.BACK_OFF);
    }
    if (now.isProbeFailing && !before.isProbeFailing) {
      causes.add(Cause.UNHEALTHY);
    }
    if (now.isEvicted && !before.isEvicted) {
      causes.add(Cause.EVICTED);
    }
    return causes;
  }

  long estimatedBytes() {
    return lastObserved.size() * 80L + events.size() * 40L;
  }
}
