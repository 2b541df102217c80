package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Removes what no kubelet will: pods without a node, and deleted claims and namespaces. */
final class GarbageCollector implements Controller {
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  /** How long a node must be absent before its pods are removed. */
  private static final long QUARANTINE_NANOS = 40 * SimTime.SECOND;

  /** Lower than the real threshold of 12,500, to stay within the limit of objects. */
  private static final int MAX_ENDED_PODS = 1_000;

  private final ApiServer api;
  private final ObjectStore store;
  private final Map<String, Long> missingSinceNanos = new TreeMap<>();

  GarbageCollector(ApiServer api) {
    this.api = api;
    this.store = api.store();
  }

  @Override
  public void sync() {
    missingSinceNanos
        .keySet()
        .removeIf(
            node -> store.podsOn(node).isEmpty() || store.find(ObjectKey.ofNode(node)).isPresent());
    store.all(Pod.class).stream().filter(this::isStranded).forEach(store::remove);
    store.all(Pod.class).stream()
        .filter(Pod::hasEnded)
        .sorted(Comparator.comparing(pod -> -pod.serial()))
        .skip(MAX_ENDED_PODS)
        .forEach(store::remove);
    store.all(Claim.class).stream()
        .filter(claim -> claim.isTerminating() && !isInUse(claim))
        .forEach(store::remove);
    store.all(Namespace.class).stream().filter(Namespace::isTerminating).forEach(this::empty);
  }

  private boolean isStranded(Pod pod) {
    if (pod.node().isEmpty()) {
      return false;
    }
    Node node = store.find(Node.class, ObjectKey.ofNode(pod.node())).orElse(null);
    if (node == null) {
      return store.hasPassed(
          missingSinceNanos.computeIfAbsent(pod.node(), name -> store.nowNanos())
              + QUARANTINE_NANOS);
    }
    return pod.isTerminating()
        && !node.is(Condition.READY)
        && node.taints().stream().anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE));
  }

  private boolean isInUse(Claim claim) {
    return store.inNamespace(Pod.class, claim.namespace()).stream()
        .anyMatch(pod -> !pod.node().isEmpty() && pod.spec().claims().contains(claim.name()));
  }

  private void empty(Namespace namespace) {
    List<ApiObject<?>> content =
        store.all().stream().filter(each -> each.namespace().equals(namespace.name())).toList();
    for (ApiObject<?> object : content) {
      if (object.exists() && !object.isTerminating()) {
        api.delete(object);
      }
    }
    if (content.isEmpty()) {
      store.remove(namespace);
    }
  }
}
