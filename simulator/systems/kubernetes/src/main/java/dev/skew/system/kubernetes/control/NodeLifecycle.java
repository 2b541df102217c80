package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Constraints;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Taint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Notices nodes that stop reporting, taints nodes by their conditions, and evicts pods by taints.
 */
final class NodeLifecycle implements Controller {
  static final long MONITOR_PERIOD_NANOS = 5 * SimTime.SECOND;

  private static final long GRACE_PERIOD_NANOS = 50 * SimTime.SECOND;

  private final ApiServer api;
  private final ObjectStore store;
  private final EvictionLimiter limiter;

  /** When each node got each of its {@code NoExecute} taints. Never iterated. */
  private Map<Map.Entry<Node, Taint>, Long> taintedNanos = Map.of();

  NodeLifecycle(ApiServer api) {
    this.api = api;
    this.store = api.store();
    this.limiter = new EvictionLimiter(store);
  }

  void monitor() {
    for (Node node : store.all(Node.class)) {
      if (node.is(Condition.READY)
          && store.nowNanos() - node.heartbeatNanos() > GRACE_PERIOD_NANOS) {
        for (Condition each : List.copyOf(node.conditions())) {
          node.setCondition(
              each.type(),
              Condition.Status.UNKNOWN,
              "NodeStatusUnknown",
              "Kubelet stopped posting node status.");
        }
        store
            .events()
            .normal(
                node,
                "node-controller",
                "NodeNotReady",
                "Node %s status is now: NodeNotReady".formatted(node.name()));
        for (Pod pod : store.podsOn(node.name()).stream().filter(Pod::isReady).toList()) {
          pod.setCondition(Condition.READY, false, "", "");
          store.events().warning(pod, "node-controller", "NodeNotReady", "Node is not ready");
        }
      }
    }
  }

  @Override
  public void sync() {
    List<Node> nodes = store.all(Node.class);
    Set<Node> evicting = limiter.admit(nodes);
    Map<Map.Entry<Node, Taint>, Long> times = new HashMap<>();
    for (Node node : nodes) {
      node.setConditionTaints(taintsOf(node, evicting.contains(node)));
      for (Taint taint : node.taints()) {
        if (taint.effect().equals(Taint.NO_EXECUTE)) {
          long sinceNanos = taintedNanos.getOrDefault(Map.entry(node, taint), store.nowNanos());
          times.put(Map.entry(node, taint), sinceNanos);
          store.podsOn(node.name()).forEach(pod -> evictIfDue(pod, taint, sinceNanos));
        }
      }
    }
    taintedNanos = times;
  }

  private static List<Taint> taintsOf(Node node, boolean evicts) {
    List<Taint> taints = new ArrayList<>();
    if (!node.is(Condition.READY)) {
      taints.add(new Taint(Taint.UNREACHABLE, "", Taint.NO_SCHEDULE));
      if (evicts) {
        taints.add(new Taint(Taint.UNREACHABLE, "", Taint.NO_EXECUTE));
      }
    }
    if (node.is(Node.MEMORY_PRESSURE)) {
      taints.add(new Taint(Taint.MEMORY_PRESSURE, "", Taint.NO_SCHEDULE));
    }
    if (node.is(Node.DISK_PRESSURE)) {
      taints.add(new Taint(Taint.DISK_PRESSURE, "", Taint.NO_SCHEDULE));
    }
    if (node.spec().isUnschedulable()) {
      taints.add(new Taint(Taint.UNSCHEDULABLE, "", Taint.NO_SCHEDULE));
    }
    return taints;
  }

  private void evictIfDue(Pod pod, Taint taint, long sinceNanos) {
    OptionalLong tolerated =
        pod.spec().constraints().tolerations().stream()
            .filter(each -> each.tolerates(taint))
            .findFirst()
            .map(Constraints.Toleration::nanos)
            .orElse(OptionalLong.of(0));
    long fromNanos =
        Math.max(sinceNanos, pod.condition(Pod.SCHEDULED).orElseThrow().transitionNanos());
    if (!pod.isTerminating()
        && tolerated.isPresent()
        && store.hasPassed(fromNanos + tolerated.getAsLong())) {
      store
          .events()
          .normal(
              pod,
              "taint-eviction-controller",
              "TaintManagerEviction",
              "Marking for deletion Pod %s/%s".formatted(pod.namespace(), pod.name()));
      pod.setCondition(
          Pod.DISRUPTION_TARGET,
          true,
          "DeletionByTaintManager",
          "Taint manager: deleting due to NoExecute taint");
      api.delete(pod);
    }
  }
}
