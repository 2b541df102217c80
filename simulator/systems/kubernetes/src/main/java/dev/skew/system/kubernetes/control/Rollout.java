package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Template;
import dev.skew.system.kubernetes.api.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One step of a deployment toward its template and its number of replicas. */
final class Rollout {
  private static final String SOURCE = "deployment-controller";
  private static final String DESIRED = "deployment.kubernetes.io/desired-replicas";
  private static final String MAX = "deployment.kubernetes.io/max-replicas";

  private final ApiServer api;
  private final Deployment deployment;
  private final List<ReplicaSet> old;
  private final @Nullable ReplicaSet current;

  Rollout(ApiServer api, Deployment deployment) {
    this.api = api;
    this.deployment = deployment;
    this.current = deployment.newReplicaSet().orElse(null);
    this.old = deployment.replicaSets().stream().filter(each -> !each.equals(current)).toList();
  }

  void step() {
    if (current != null) {
      updateRevision(current);
    }
    if (deployment.spec().isPaused()
        || active().stream().anyMatch(each -> each.number(DESIRED) != deployment.replicas())) {
      rescale();
    } else if (deployment.spec().rollingUpdate().isEmpty() && !haveOldPodsEnded()) {
      old.forEach(each -> scale(each, 0));
    } else if (current == null) {
      create();
    } else if (!scale(current, replicasOfNew(current.replicas()))) {
      scaleDownOld(current);
    }
    if (deployment.isComplete() || deployment.spec().isPaused()) {
      prune();
    }
  }

  private List<ReplicaSet> active() {
    return deployment.replicaSets().stream().filter(each -> each.replicas() > 0).toList();
  }

  private static int replicas(List<ReplicaSet> sets) {
    return sets.stream().mapToInt(ReplicaSet::replicas).sum();
  }

  private boolean haveOldPodsEnded() {
    return replicas(old) == 0
        && old.stream().flatMap(each -> each.pods().stream()).allMatch(Pod::hasEnded);
  }

  /** The replicas of the new set: as many as the surge allows. */
  private int replicasOfNew(int present) {
    int room = deployment.replicas() + deployment.maxSurge() - replicas(deployment.replicaSets());
    return Math.min(deployment.replicas(), present + Math.max(0, room));
  }

  private int nextRevision() {
    return old.stream().mapToInt(ReplicaSet::revision).max().orElse(0) + 1;
  }

  private void create() {
    Template template = deployment.template();
    String hash = template.hash();
    Map<String, String> labels = new TreeMap<>(template.labels());
    labels.put(ReplicaSet.HASH_LABEL, hash);
    Map<String, Object> spec =
        Trees.map(
            "replicas", 0L,
            "selector",
                Trees.with(
                    deployment.manifest().get("spec", "selector"),
                    List.of("matchLabels", ReplicaSet.HASH_LABEL),
                    hash),
            "template", Trees.with(template.tree(), List.of("metadata", "labels"), labels));
    ObjectKey key =
        deployment.key().sibling(ObjectKind.REPLICA_SET, deployment.name() + "-" + hash);
    try {
      ReplicaSet created =
          (ReplicaSet) api.create(Manifest.of(key, labels, Map.of(), spec), deployment);
      updateRevision(created);
      scale(created, replicasOfNew(0));
      deployment.setCondition(
          Deployment.PROGRESSING,
          true,
          "NewReplicaSetCreated",
          "Created new replica set \"" + key.name() + "\"");
    } catch (ApiException e) {
      deployment.setCondition(
          Deployment.PROGRESSING,
          false,
          "ReplicaSetCreateError",
          "Failed to create new replica set \"%s\": %s".formatted(key.name(), e.getMessage()));
    }
  }

  /** A replica set whose template returns becomes the latest revision. */
  private void updateRevision(ReplicaSet set) {
    Manifest next = set.manifest();
    if (set.revision() < nextRevision()) {
      next = annotated(next, ReplicaSet.REVISION, nextRevision());
      set.markRevised(api.store().nowNanos());
      if (set.revision() > 0 && api.recordsCauses()) {
        List<String> history = new ArrayList<>(set.earlierRevisions());
        history.add(Integer.toString(set.revision()));
        next = annotated(next, ReplicaSet.REVISION_HISTORY, String.join(",", history));
      }
    }
    Object cause = deployment.manifest().get("metadata", "annotations", Deployment.CHANGE_CAUSE);
    next = cause == null ? next : annotated(next, Deployment.CHANGE_CAUSE, cause);
    if (set.spec().minReadyNanos() != deployment.spec().pods().minReadyNanos()) {
      next =
          next.with(
              List.of("spec", "minReadySeconds"),
              deployment.manifest().get("spec", "minReadySeconds"));
    }
    if (!next.equals(set.manifest())) {
      api.put(next);
    }
  }

  private static Manifest annotated(Manifest manifest, String name, Object value) {
    return manifest.with(List.of("metadata", "annotations", name), value.toString());
  }

  /** Removes unavailable pods first, then as many available ones as the minimum allows. */
  private void scaleDownOld(ReplicaSet newest) {
    List<ReplicaSet> all = deployment.replicaSets();
    int minAvailable = deployment.replicas() - deployment.maxUnavailable();
    int allowed = replicas(all) - minAvailable - (newest.replicas() - newest.status().available());
    if (replicas(old) == 0
        || allowed <= 0
        || all.stream().anyMatch(each -> each.status().available() > each.replicas())) {
      return;
    }
    for (ReplicaSet set : old) {
      int count = Math.min(allowed, set.replicas() - set.status().available());
      allowed -= count;
      scale(set, set.replicas() - count);
    }
    int excess = all.stream().mapToInt(each -> each.status().available()).sum() - minAvailable;
    for (ReplicaSet set : old) {
      int count = Math.max(0, Math.min(excess, set.replicas()));
      excess -= count;
      scale(set, set.replicas() - count);
    }
  }

  /** Follows a change of the number of replicas. During a rollout, all replica sets share it. */
  private void rescale() {
    List<ReplicaSet> active = active();
    List<ReplicaSet> all = deployment.replicaSets();
    if (active.size() == 1) {
      scale(active.get(0), deployment.replicas());
    } else if (active.isEmpty() && !all.isEmpty()) {
      scale(current == null ? all.get(all.size() - 1) : current, deployment.replicas());
    } else if (current != null && isSaturated(current)) {
      old.forEach(each -> scale(each, 0));
    } else if (!active.isEmpty()) {
      scaleProportionally(active);
    }
  }

  private boolean isSaturated(ReplicaSet set) {
    int wanted = deployment.replicas();
    return set.replicas() == wanted
        && set.number(DESIRED) == wanted
        && set.status().available() == wanted;
  }

  private void scaleProportionally(List<ReplicaSet> active) {
    int allowed = deployment.replicas() == 0 ? 0 : deployment.replicas() + deployment.maxSurge();
    int change = allowed - replicas(active);
    int sign = Integer.signum(change);
    List<ReplicaSet> sets =
        active.stream()
            .sorted(
                Comparator.comparing((ReplicaSet set) -> -set.replicas())
                    .thenComparing(set -> -sign * set.serial()))
            .toList();
    int[] sizes = new int[sets.size()];
    int left = change;
    for (int i = 0; i < sizes.length; i++) {
      ReplicaSet set = sets.get(i);
      int share =
          (int) Math.round((double) set.replicas() * allowed / Math.max(1, set.number(MAX)))
              - set.replicas();
      if (left == 0) {
        share = 0;
      } else if (change > 0) {
        share = Math.min(share, left);
      } else {
        share = Math.max(share, left);
      }
      sizes[i] = set.replicas() + share;
      left -= share;
    }
    sizes[0] += left;
    for (int i = 0; i < sizes.length; i++) {
      scale(sets.get(i), Math.max(0, Math.min(Scalable.MAX_REPLICAS, sizes[i])));
    }
  }

  /** Returns whether the size has changed. */
  private boolean scale(ReplicaSet set, int replicas) {
    int before = set.replicas();
    if (replicas != before || (replicas > 0 && set.number(DESIRED) != deployment.replicas())) {
      Manifest sized = set.manifest().with(List.of("spec", "replicas"), (long) replicas);
      api.put(
          annotated(
              annotated(sized, DESIRED, deployment.replicas()),
              MAX,
              deployment.replicas() + deployment.maxSurge()));
    }
    if (replicas != before) {
      String message =
          "Scaled %s replica set %s from %d to %d"
              .formatted(replicas > before ? "up" : "down", set.name(), before, replicas);
      api.store().events().normal(deployment, SOURCE, "ScalingReplicaSet", message);
    }
    return replicas != before;
  }

  private void prune() {
    old.stream()
        .sorted(Comparator.comparing(ReplicaSet::revision))
        .limit(Math.max(0, old.size() - deployment.spec().historyLimit()))
        .filter(each -> each.replicas() == 0 && each.status().replicas() == 0)
        .forEach(api::delete);
  }
}
