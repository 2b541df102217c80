package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Scalable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Keeps the number of a replica set's pods. */
final class ReplicaSetController implements Controller {
  private static final String SOURCE = "replicaset-controller";

  private final ApiServer api;
  private final ObjectStore store;
  private final PodCreator creator;

  ReplicaSetController(ApiServer api) {
    this.api = api;
    this.store = api.store();
    this.creator = new PodCreator(api, SOURCE, PodCreator.MAX_DELAY_NANOS);
  }

  @Override
  public void sync() {
    store.all(ReplicaSet.class).forEach(this::sync);
  }

  private void sync(ReplicaSet set) {
    List<Pod> pods = active(set.pods());
    if (pods.size() >= set.replicas()) {
      creator.forget(set);
      set.removeCondition(ReplicaSet.FAILURE);
      for (Pod pod : surplus(set, pods)) {
        api.delete(pod);
        store.events().normal(set, SOURCE, "SuccessfulDelete", "Deleted pod: " + pod.name());
      }
    } else if (creator.isDue(set)) {
      creator
          .create(set, set.template(), Map.of(), set.replicas() - pods.size())
          .filter(refusal -> !set.is(ReplicaSet.FAILURE))
          .ifPresent(
              refusal -> set.setCondition(ReplicaSet.FAILURE, true, "FailedCreate", refusal));
    }
    pods = active(set.pods());
    set.setStatus(
        new ReplicaSet.Status(
            pods.size(),
            (int) pods.stream().filter(Pod::isReady).count(),
            (int) pods.stream().filter(pod -> isAvailable(pod, set.spec(), store)).count()));
  }

  static List<Pod> active(List<Pod> pods) {
    return pods.stream().filter(Pod::isActive).toList();
  }

  static boolean isAvailable(Pod pod, ReplicaSet.Spec spec, ObjectStore store) {
    return pod.availableNanos(spec.minReadyNanos()).stream().anyMatch(store::hasPassed);
  }

  /** The pods that are least useful: not yet working, on a crowded node, or recently ready. */
  private static List<Pod> surplus(ReplicaSet set, List<Pod> pods) {
    if (pods.size() == set.replicas()) {
      return List.of();
    }
    List<Pod> related = set.workload() instanceof Scalable whole ? active(whole.pods()) : pods;
    Map<String, Long> perNode =
        related.stream().collect(Collectors.groupingBy(Pod::node, Collectors.counting()));
    return pods.stream()
        .sorted(
            Comparator.comparing((Pod pod) -> !pod.node().isEmpty())
                .thenComparing(pod -> pod.status().phase())
                .thenComparing(Pod::isReady)
                .thenComparing(pod -> -perNode.getOrDefault(pod.node(), 0L))
                .thenComparing(pod -> -pod.availableNanos(0).orElse(0))
                .thenComparing(pod -> -pod.restarts())
                .thenComparing(pod -> -pod.serial()))
        .limit(pods.size() - set.replicas())
        .toList();
  }
}
