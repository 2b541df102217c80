package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Admits changes to objects. A method that changes something throws {@link ApiException} if the
 * matching {@code check} method does, which changes nothing.
 */
public final class ApiServer {
  public static final int MAX_OBJECTS = 5_000;

  private static final List<String> MUTABLE_IN_STATEFUL_SET =
      List.of("replicas", "template", "updateStrategy", "revisionHistoryLimit", "minReadySeconds");

  private final ObjectStore store;
  private boolean recordsCauses;
  private String author = ChangeCause.PIPELINE;

  public ApiServer(ObjectStore store) {
    this.store = store;
  }

  public ObjectStore store() {
    return store;
  }

  /** Gives each later revision a {@link ChangeCause}. */
  public void recordCauses() {
    recordsCauses = true;
  }

  public boolean recordsCauses() {
    return recordsCauses;
  }

  /** Makes changes in the name of an account other than the pipeline. */
  public void runAs(String account, Runnable changes) {
    author = account;
    try {
      changes.run();
    } finally {
      author = ChangeCause.PIPELINE;
    }
  }

  public ApiObject<?> get(ObjectKey key) {
    return store.find(key).orElseThrow(() -> ApiException.notFound(key));
  }

  public void checkPut(Manifest manifest) {
    Optional<ApiObject<?>> existing = store.find(manifest.key());
    if (existing.isPresent()) {
      checkUpdate(existing.get(), manifest);
    } else if (manifest.key().kind() == ObjectKind.NODE) {
      throw ApiException.forbidden(
          manifest.key(), "in the simulation, only a kubelet can register a node");
    } else {
      checkCreate(manifest);
    }
  }

  /** Creates an object, or replaces its manifest. */
  public ApiObject<?> put(Manifest given) {
    checkPut(given);
    ApiObject<?> existing = store.find(given.key()).orElse(null);
    Manifest manifest =
        recordsCauses
            ? ChangeCause.stamp(existing == null ? null : existing.manifest(), given, author)
            : given;
    if (existing == null) {
      return create(manifest, null);
    }
    existing.update(manifest);
    if (existing.owner().orElse(null) instanceof ReplicaSet set
        && !set.selector().matches(existing.labels())) {
      existing.release();
    }
    return existing;
  }

  /** Creates an object for a controller or a kubelet. */
  public ApiObject<?> create(Manifest manifest, @Nullable ApiObject<?> owner) {
    ApiObject<?> object = manifest.preview();
    checkCreate(object);
    store.add(object, owner);
    if (object instanceof Pod pod && !pod.spec().nodeName().isEmpty()) {
      store.bind(pod, pod.spec().nodeName());
    }
    return object;
  }

  public void checkCreate(Manifest manifest) {
    checkCreate(manifest.preview());
  }

  private void checkCreate(ApiObject<?> object) {
    ObjectKey key = object.key();
    if (store.find(key).isPresent()) {
      throw new ApiException(
          StatusReason.AlreadyExists,
          "%s \"%s\" already exists".formatted(key.kind().resource(), key.name()));
    }
    if (store.size() >= MAX_OBJECTS) {
      throw ApiException.forbidden(key, "the simulation is limited to " + MAX_OBJECTS + " objects");
    }
    if (key.kind().isNamespaced()
        && get(new ObjectKey(ObjectKind.NAMESPACE, "", key.namespace())).isTerminating()) {
      throw ApiException.forbidden(
          key,
          "unable to create new content in namespace %s because it is being terminated"
              .formatted(key.namespace()));
    }
    if (object instanceof Pod pod) {
      for (Quota quota : store.inNamespace(Quota.class, key.namespace())) {
        Optional<String> refusal = quota.refusal(pod.spec(), store);
        if (refusal.isPresent()) {
          throw ApiException.forbidden(key, refusal.get());
        }
      }
    }
  }

  private static void checkUpdate(ApiObject<?> object, Manifest next) {
    ObjectKey key = object.key();
    Manifest old = object.manifest();
    if (object instanceof Scalable && differs(old, next, "spec", "selector")) {
      throw ApiException.invalid(key, "spec.selector", "field is immutable");
    }
    if (object instanceof Job && differs(old, next, "spec", "template")) {
      throw ApiException.invalid(key, "spec.template", "field is immutable");
    }
    if (object instanceof Pod && differs(old, next, "spec")) {
      throw ApiException.invalid(
          key, "spec", "in the simulation, a pod's spec is immutable; change its workload");
    }
    if (object instanceof ConfigData
        && Boolean.TRUE.equals(old.get("immutable"))
        && differs(old, next, "data")) {
      throw ApiException.invalid(
          key, "data", "Forbidden: field is immutable when `immutable` is set");
    }
    if (object instanceof Claim claim
        && ((Claim) next.preview()).spec().capacityBytes() < claim.spec().capacityBytes()) {
      throw ApiException.invalid(
          key,
          "spec.resources.requests.storage",
          "Forbidden: field can not be less than status.capacity");
    }
    if (object instanceof StatefulSet && !fixedFields(old).equals(fixedFields(next))) {
      throw ApiException.invalid(
          key,
          "spec",
          "Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
              + " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and"
              + " 'minReadySeconds' are forbidden");
    }
  }

  private static boolean differs(Manifest one, Manifest other, String... path) {
    return !Objects.equals(one.get(path), other.get(path));
  }

  private static Map<String, Object> fixedFields(Manifest statefulSet) {
    Map<String, Object> spec = Trees.copy(statefulSet.get("spec"));
    MUTABLE_IN_STATEFUL_SET.forEach(spec::remove);
    return spec;
  }

  public void checkDelete(ObjectKey key) {
    if (get(key) instanceof Namespace && key.name().equals(Namespace.DEFAULT)) {
      throw ApiException.forbidden(key, "this namespace may not be deleted");
    }
  }

  /** Deletes an object and its dependents, with the grace periods of their specifications. */
  public void delete(ApiObject<?> object) {
    checkDelete(object.key());
    if (object instanceof Pod pod) {
      delete(pod, pod.spec().graceNanos());
    } else if (object instanceof Namespace || object instanceof Claim) {
      object.markDeleted(store.nowNanos()); // it stays until it is empty, or no longer in use
    } else {
      store.remove(object);
      object.dependents(ApiObject.class).forEach(dependent -> delete((ApiObject<?>) dependent));
    }
  }

  /** Deletes a pod. Without a grace period, it disappears before its containers have stopped. */
  public void delete(Pod pod, long graceNanos) {
    if (graceNanos == 0 || pod.node().isEmpty() || pod.hasEnded()) {
      store.remove(pod);
    } else {
      pod.markDeleted(store.nowNanos() + graceNanos);
    }
  }

  public void checkEvict(Pod pod) {
    if (!pod.isActive() || pod.status().phase() == Pod.Phase.PENDING) {
      return;
    }
    List<DisruptionBudget> budgets =
        store.all(DisruptionBudget.class).stream().filter(each -> each.selects(pod)).toList();
    if (budgets.size() > 1) {
      throw new ApiException(
          StatusReason.InternalError,
          "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.");
    }
    for (DisruptionBudget budget : budgets) {
      DisruptionBudget.Status status = budget.compute(store);
      boolean isMet = status.healthy() >= status.desiredHealthy() && status.desiredHealthy() > 0;
      if (status.disruptionsAllowed() == 0
          && (pod.isReady() || !(isMet || budget.spec().alwaysEvictsUnhealthy()))) {
        throw new ApiException(
            StatusReason.TooManyRequests,
            "Cannot evict pod as it would violate the pod's disruption budget.");
      }
    }
  }

  /** Deletes a pod if its disruption budget allows it. */
  public void evict(Pod pod) {
    evict(pod, pod.spec().graceNanos());
  }

  public void evict(Pod pod, long graceNanos) {
    checkEvict(pod);
    pod.setCondition(
        Pod.DISRUPTION_TARGET, true, "EvictionByEvictionAPI", "Eviction API: evicting");
    delete(pod, graceNanos);
  }
}
