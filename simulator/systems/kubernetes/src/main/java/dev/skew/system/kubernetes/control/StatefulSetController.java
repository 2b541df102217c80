package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates, updates and removes the numbered pods of stateful sets, and creates their claims. */
final class StatefulSetController implements Controller {
  private static final String SOURCE = "statefulset-controller";

  private final ApiServer api;
  private final ObjectStore store;
  private final PodCreator creator;

  StatefulSetController(ApiServer api) {
    this.api = api;
    this.store = api.store();
    this.creator = new PodCreator(api, SOURCE, PodCreator.MAX_DELAY_NANOS);
  }

  @Override
  public void sync() {
    for (StatefulSet set : store.all(StatefulSet.class)) {
      StatefulSet.Revision update = recordRevision(set);
      StatefulSet.Revision current =
          set.history().stream()
              .filter(each -> each.name().equals(set.status().currentRevision()))
              .findFirst()
              .orElse(update);
      if (createMissing(set, current, update) && removeSurplus(set)) {
        replaceOutdated(set, update);
      }
      if (set.pods().size() >= set.replicas()) {
        creator.forget(set);
      }
      updateStatus(set, current.name(), update.name());
    }
  }

  private static StatefulSet.Revision recordRevision(StatefulSet set) {
    List<StatefulSet.Revision> history = new ArrayList<>(set.history());
    StatefulSet.Revision last = history.isEmpty() ? null : history.get(history.size() - 1);
    if (last != null && last.template().tree().equals(set.template().tree())) {
      return last;
    }
    StatefulSet.Revision next =
        new StatefulSet.Revision(
            last == null ? 1 : last.number() + 1,
            set.name() + "-" + set.template().hash(),
            set.template(),
            set.annotations().getOrDefault(Deployment.CHANGE_CAUSE, ""));
    history.removeIf(each -> each.name().equals(next.name()));
    history.removeIf(
        each ->
            next.number() - each.number() > set.spec().historyLimit()
                && !each.name().equals(set.status().currentRevision()));
    history.add(next);
    set.setHistory(history);
    return next;
  }

  private static ObjectKey podKey(StatefulSet set, int ordinal) {
    return set.key().sibling(ObjectKind.POD, set.name() + "-" + ordinal);
  }

  private static int ordinal(Pod pod) {
    return Integer.parseInt(pod.name().substring(pod.name().lastIndexOf('-') + 1));
  }

  private boolean isHealthy(StatefulSet set, Pod pod) {
    return pod.isActive() && ReplicaSetController.isAvailable(pod, set.spec().pods(), store);
  }

  /** Returns whether the next step may follow. */
  private boolean createMissing(
      StatefulSet set, StatefulSet.Revision current, StatefulSet.Revision update) {
    for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
      Pod pod = store.find(Pod.class, podKey(set, ordinal)).orElse(null);
      if (pod == null && creator.isDue(set)) {
        create(set, ordinal, ordinal < set.spec().partition().orElse(0) ? current : update);
      } else if (pod != null && pod.hasEnded()) {
        delete(set, pod);
      }
      if (set.spec().isOrdered() && (pod == null || !isHealthy(set, pod))) {
        return false;
      }
    }
    return true;
  }

  private void create(StatefulSet set, int ordinal, StatefulSet.Revision revision) {
    ObjectKey key = podKey(set, ordinal);
    Manifest pod =
        revision
            .template()
            .pod(
                key,
                Map.of(
                    StatefulSet.REVISION_LABEL,
                    revision.name(),
                    "statefulset.kubernetes.io/pod-name",
                    key.name(),
                    "apps.kubernetes.io/pod-index",
                    Integer.toString(ordinal)));
    List<Object> volumes =
        new ArrayList<>(pod.get("spec", "volumes") instanceof List<?> own ? own : List.of());
    for (Map.Entry<String, Object> template : set.spec().claims().entrySet()) {
      ObjectKey claim = key.sibling(ObjectKind.CLAIM, template.getKey() + "-" + key.name());
      if (!provide(
          set, Manifest.of(claim, set.template().labels(), Map.of(), template.getValue()), key)) {
        return;
      }
      volumes.add(
          Trees.map(
              "name",
              template.getKey(),
              "persistentVolumeClaim",
              Trees.map("claimName", claim.name())));
    }
    String action = "create Pod %s in StatefulSet %s".formatted(key.name(), set.name());
    creator
        .create(set, volumes.isEmpty() ? pod : pod.with(List.of("spec", "volumes"), volumes))
        .ifPresentOrElse(
            refusal ->
                store
                    .events()
                    .warning(set, SOURCE, "FailedCreate", action + " failed error: " + refusal),
            () -> store.events().normal(set, SOURCE, "SuccessfulCreate", action + " successful"));
  }

  /** Creates a claim unless it exists, and returns whether a pod can use it. */
  private boolean provide(StatefulSet set, Manifest claim, ObjectKey pod) {
    Optional<ApiObject<?>> existing = store.find(claim.key());
    if (existing.isPresent()) {
      return !existing.get().isTerminating();
    }
    String action =
        "create Claim %s Pod %s in StatefulSet %s"
            .formatted(claim.key().name(), pod.name(), set.name());
    try {
      api.create(claim, null);
      store.events().normal(set, SOURCE, "SuccessfulCreate", action + " success");
      return true;
    } catch (ApiException e) {
      store
          .events()
          .warning(set, SOURCE, "FailedCreate", action + " failed error: " + e.getMessage());
      return false;
    }
  }

  /** Returns whether the next step may follow. */
  private boolean removeSurplus(StatefulSet set) {
    List<Pod> surplus =
        set.pods().stream()
            .filter(pod -> ordinal(pod) >= set.replicas())
            .sorted(Comparator.comparing(pod -> -ordinal(pod)))
            .limit(set.spec().isOrdered() ? 1 : Long.MAX_VALUE)
            .toList();
    surplus.stream().filter(pod -> !pod.isTerminating()).forEach(pod -> delete(set, pod));
    return surplus.isEmpty() || !set.spec().isOrdered();
  }

  /** Replaces one pod at a time, from the highest ordinal down. */
  private void replaceOutdated(StatefulSet set, StatefulSet.Revision update) {
    for (int ordinal = set.replicas() - 1;
        ordinal >= set.spec().partition().orElse(Integer.MAX_VALUE);
        ordinal--) {
      Pod pod = store.find(Pod.class, podKey(set, ordinal)).filter(Pod::isActive).orElse(null);
      if (pod != null && !update.name().equals(pod.labels().get(StatefulSet.REVISION_LABEL))) {
        delete(set, pod);
        return;
      }
      if (pod == null || !isHealthy(set, pod)) {
        return;
      }
    }
  }

  private void delete(StatefulSet set, Pod pod) {
    api.delete(pod);
    store
        .events()
        .normal(
            set,
            SOURCE,
            "SuccessfulDelete",
            "delete Pod %s in StatefulSet %s successful".formatted(pod.name(), set.name()));
  }

  private void updateStatus(StatefulSet set, String current, String update) {
    List<Pod> pods = set.pods();
    int ready = (int) pods.stream().filter(Pod::isReady).count();
    int updated = count(pods, update);
    boolean isRolledOut =
        set.spec().partition().isPresent()
            && updated == set.replicas()
            && ready == updated
            && pods.size() == updated;
    set.setStatus(
        new StatefulSet.Status(
            pods.size(),
            ready,
            (int)
                pods.stream()
                    .filter(pod -> ReplicaSetController.isAvailable(pod, set.spec().pods(), store))
                    .count(),
            isRolledOut ? updated : count(pods, current),
            updated,
            isRolledOut ? update : current,
            update));
  }

  private static int count(List<Pod> pods, String revision) {
    return (int)
        pods.stream()
            .filter(
                pod ->
                    !pod.isTerminating()
                        && revision.equals(pod.labels().get(StatefulSet.REVISION_LABEL)))
            .count();
  }
}
