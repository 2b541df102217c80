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
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the pods of one controller, and backs off after a refusal as its work queue does. */
final class PodCreator {
  /** The limit of the default work queue. */
  static final long MAX_DELAY_NANOS = 1_000 * SimTime.SECOND;

  private final ApiServer api;
  private final String source;
  private final long maxDelayNanos;
  private final Map<ApiObject<?>, Retry> retries = new LinkedHashMap<>();

  /**
   * A change of the owner or of one of its pods causes an attempt at once. If that fails, it too
   * doubles the delay, so a few starting pods raise it to minutes.
   */
  private record Retry(long dueNanos, long delayNanos, long generation, List<Pod.Status> pods) {}

  PodCreator(ApiServer api, String source, long maxDelayNanos) {
    this.api = api;
    this.source = source;
    this.maxDelayNanos = maxDelayNanos;
  }

  /** Whether an owner is not waiting to try again. */
  boolean isDue(ApiObject<?> owner) {
    Retry retry = retries.get(owner);
    return retry == null
        || retry.generation() != owner.generation()
        || !retry.pods().equals(statuses(owner))
        || api.store().hasPassed(retry.dueNanos());
  }

  private static List<Pod.Status> statuses(ApiObject<?> owner) {
    return owner.dependents(Pod.class).stream().map(Pod::status).toList();
  }

  /** Notes that an owner lacks no pod, so its next refusal starts with the shortest delay. */
  void forget(ApiObject<?> owner) {
    retries.remove(owner);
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
    try {
      api.create(pod, owner);
      return Optional.empty();
    } catch (ApiException e) {
      Retry earlier = retries.get(owner);
      long delayNanos =
          earlier == null ? SimTime.SECOND : Math.min(maxDelayNanos, 2 * earlier.delayNanos());
      long dueNanos = api.store().nowNanos() + delayNanos;
      retries.put(owner, new Retry(dueNanos, delayNanos, owner.generation(), statuses(owner)));
      api.store().wakeAt(dueNanos);
      return Optional.of(e.getMessage());
    }
  }
}
