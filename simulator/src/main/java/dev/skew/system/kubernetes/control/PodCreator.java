package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Template;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Creates the pods of one controller, and backs off after a refusal as its work queue does. */
final class PodCreator {
  private static final long MAX_DELAY_NANOS = 1_000 * SimTime.SECOND;

  private final ApiServer api;
  private final String source;
  private final Map<ApiObject<?>, Retry> retries = new LinkedHashMap<>();

  /** A change of the owner or of its number of pods ends the wait. */
  private record Retry(long dueNanos, long delayNanos, long generation, int pods) {}

  PodCreator(ApiServer api, String source) {
    this.api = api;
    this.source = source;
  }

  /** Whether an owner is not waiting to try again. */
  boolean isDue(ApiObject<?> owner) {
    Retry retry = retries.get(owner);
    return retry == null
        || retry.generation() != owner.generation()
        || retry.pods() != owner.dependents(Pod.class).size()
        || api.store().hasPassed(retry.dueNanos());
  }

  /** Creates pods with generated names, and returns the message of a refusal. */
  Optional<String> create(
      ApiObject<?> owner, Template template, Map<String, String> labels, int count) {
    for (int i = 0; i < count; i++) {
      ObjectKey key = api.store().generate(owner.key().sibling(ObjectKind.POD, owner.name() + "-"));
      Optional<String> refusal = create(owner, template.pod(key, labels));
      if (refusal.isPresent()) {
        api.store()
            .events()
            .warning(owner, source, "FailedCreate", "Error creating: " + refusal.get());
        return refusal;
      }
      api.store().events().normal(owner, source, "SuccessfulCreate", "Created pod: " + key.name());
    }
    return Optional.empty();
  }

  /** Creates one pod, and returns the message of a refusal. */
  Optional<String> create(ApiObject<?> owner, Manifest pod) {
    retries.keySet().removeIf(each -> !each.exists());
    Retry earlier = retries.remove(owner);
    try {
      api.create(pod, owner);
      return Optional.empty();
    } catch (ApiException e) {
      long delayNanos =
          earlier == null ? SimTime.SECOND : Math.min(MAX_DELAY_NANOS, 2 * earlier.delayNanos());
      long dueNanos = api.store().nowNanos() + delayNanos;
      retries.put(
          owner,
          new Retry(dueNanos, delayNanos, owner.generation(), owner.dependents(Pod.class).size()));
      api.store().hasPassed(dueNanos);
      return Optional.of(e.getMessage());
    }
  }
}
