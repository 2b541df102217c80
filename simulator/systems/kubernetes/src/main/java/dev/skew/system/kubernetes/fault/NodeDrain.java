package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.Reason;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.KubeFaults.Drain;
import dev.skew.world.fault.spi.ActiveFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Maintenance of nodes, as with {@code kubectl drain} and a later {@code kubectl uncordon}. */
final class NodeDrain {
  /** How soon kubectl repeats an eviction that a budget has refused. */
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final ActiveFault<Drain> active;
  private final KubernetesCluster kubernetes;
  private final List<Node> cordonedByIt = new ArrayList<>();

  private NodeDrain(ActiveFault<Drain> active) {
    this.active = active;
    this.kubernetes = active.get(KubernetesCluster.class);
  }

  static void start(ActiveFault<Drain> active) {
    NodeDrain drain = new NodeDrain(active);
    drain.nodes().stream()
        .filter(node -> !node.spec().isUnschedulable())
        .forEach(drain.cordonedByIt::add);
    drain.cordonedByIt.forEach(node -> drain.cordon(node, /* isCordoned= */ true));
    Ticker.start(active, RETRY, drain::retry, drain::finish);
    drain.evict();
  }

  private List<Node> nodes() {
    return active.nodes().stream()
        .flatMap(id -> kubernetes.store().find(Node.class, ObjectKey.ofNode(id.name())).stream())
        .toList();
  }

  private void cordon(Node node, boolean isCordoned) {
    kubernetes.api().put(Edits.cordon(node.manifest(), isCordoned));
  }

  /** A node that someone else has uncordoned is no longer drained. */
  private void retry() {
    cordonedByIt.removeIf(node -> !node.exists() || !node.spec().isUnschedulable());
    if (nodes().stream().noneMatch(node -> node.spec().isUnschedulable())) {
      active.end();
    } else {
      evict();
    }
  }

  private void evict() {
    for (Pod pod : remainingPods()) {
      if (refusal(pod).isEmpty()) {
        kubernetes.api().evict(pod);
      }
    }
    kubernetes.sync();
  }

  /** A pod without a controller stays, because nothing would replace it. */
  private List<Pod> remainingPods() {
    return nodes().stream()
        .filter(node -> node.spec().isUnschedulable())
        .flatMap(node -> kubernetes.store().podsOn(node.name()).stream())
        .filter(pod -> !pod.isTerminating() && pod.owner().isPresent())
        .toList();
  }

  private Optional<Reason> refusal(Pod pod) {
    try {
      kubernetes.api().checkEvict(pod);
      return Optional.empty();
    } catch (ApiException e) {
      return Optional.of(KubeRefusal.KUBE_DRAIN_BLOCKED.with(pod, Reason.verbatim(e.getMessage())));
    }
  }

  private void finish() {
    remainingPods().stream()
        .flatMap(pod -> refusal(pod).stream())
        .findFirst()
        .ifPresent(active::fail);
    cordonedByIt.stream().filter(Node::exists).forEach(node -> cordon(node, false));
    kubernetes.sync();
  }
}
