package dev.skew.system.kubernetes.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A resource quota. Its specification is its hard limits by resource, with CPU in thousandths. */
public final class Quota extends ApiObject<Map<String, Long>> {
  private Map<String, Long> used = Map.of();

  Quota(Manifest manifest) {
    super(manifest, Quota::read);
  }

  private static Map<String, Long> read(Fields quota) {
    Fields hard = quota.at("spec", "hard");
    Map<String, Long> limits = new TreeMap<>();
    hard.map()
        .keySet()
        .forEach(
            name -> limits.put(name, isCpu(name) ? hard.at(name).millis() : hard.at(name).units()));
    return Collections.unmodifiableMap(limits);
  }

  public static boolean isCpu(String resource) {
    return resource.endsWith("cpu");
  }

  /** An amount of a resource, as a quantity. */
  public static String format(String resource, long amount) {
    if (isCpu(resource)) {
      return Quantity.cpu(amount);
    }
    return resource.equals("pods") ? Long.toString(amount) : Quantity.bytes(amount);
  }

  /** The usage of each limited resource. */
  public Map<String, Long> used() {
    return used;
  }

  public void measure(ObjectStore store) {
    used = changed(used, usage(store));
  }

  /** Counts the pods of its namespace that have not ended, except those on a lost node. */
  private Map<String, Long> usage(ObjectStore store) {
    Map<String, Long> sums = new TreeMap<>();
    spec().keySet().forEach(resource -> sums.put(resource, 0L));
    for (Pod pod : store.inNamespace(Pod.class, namespace())) {
      if (!pod.hasEnded() && releaseNanos(pod) > store.nowNanos()) {
        sums.replaceAll((resource, sum) -> sum + amount(resource, pod.spec()));
      }
    }
    return Collections.unmodifiableMap(sums);
  }

  /** When a pod that does not finish terminating stops to count. */
  public static long releaseNanos(Pod pod) {
    return pod.isTerminating()
        ? pod.deletionNanos().getAsLong() + pod.spec().graceNanos()
        : Long.MAX_VALUE;
  }

  private static long amount(String resource, PodSpec pod) {
    return resource.equals("pods")
        ? 1
        : pod.containers().stream().mapToLong(each -> amount(resource, each)).sum();
  }

  private static long amount(String resource, Container container) {
    Resources amounts = resource.startsWith("limits.") ? container.limits() : container.requests();
    return isCpu(resource) ? amounts.milliCpu() : amounts.memoryBytes();
  }

  /** Why it does not admit a pod. */
  Optional<String> refusal(PodSpec pod, ObjectStore store) {
    Map<String, Long> usage = usage(store);
    List<String> unset = new ArrayList<>();
    for (String resource : spec().keySet()) {
      String names =
          pod.containers().stream()
              .filter(each -> !resource.equals("pods") && amount(resource, each) == 0)
              .map(Container::name)
              .sorted()
              .collect(Collectors.joining(","));
      if (!names.isEmpty()) {
        unset.add(resource + " for: " + names);
      }
    }
    if (!unset.isEmpty()) {
      return Optional.of(
          "failed quota: %s: must specify %s".formatted(name(), String.join("; ", unset)));
    }
    List<String> exceeded =
        spec().entrySet().stream()
            .filter(
                hard ->
                    usage.getOrDefault(hard.getKey(), 0L) + amount(hard.getKey(), pod)
                        > hard.getValue())
            .map(Map.Entry::getKey)
            .toList();
    return exceeded.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "exceeded quota: %s, requested: %s, used: %s, limited: %s"
                .formatted(
                    name(),
                    list(exceeded, each -> amount(each, pod)),
                    list(exceeded, each -> usage.getOrDefault(each, 0L)),
                    list(exceeded, each -> spec().getOrDefault(each, 0L))));
  }

  private static String list(List<String> resources, Function<String, Long> amount) {
    return resources.stream()
        .map(each -> each + "=" + format(each, amount.apply(each)))
        .collect(Collectors.joining(","));
  }
}
