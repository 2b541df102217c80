package dev.skew.system.kubernetes.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The specification of a pod.
 *
 * @param volumes the claims, config maps and secrets that it mounts, by volume name
 * @param nodeName the node that it asks for; empty to let the scheduler choose
 * @param requests the sum over its containers
 */
public record PodSpec(
    List<Container> containers,
    Map<String, Container.Reference> volumes,
    String restartPolicy,
    long graceNanos,
    String nodeName,
    Constraints constraints,
    Resources requests) {
  public static final String ALWAYS = "Always";
  public static final String ON_FAILURE = "OnFailure";
  public static final String NEVER = "Never";
  private static final int MAX_CONTAINERS = 10;

  static PodSpec read(Fields pod) {
    List<Container> containers = pod.at("containers").required().list(Container::read);
    if (containers.size() > MAX_CONTAINERS
        || containers.stream().map(Container::name).distinct().count() < containers.size()) {
      throw pod.at("containers")
          .invalid("must have up to %d containers with different names".formatted(MAX_CONTAINERS));
    }
    Map<String, Container.Reference> volumes = new LinkedHashMap<>();
    for (Fields volume : pod.at("volumes").items()) {
      String name = volume.at("name").name();
      Container.Reference.read(volume.at("persistentVolumeClaim"), ObjectKind.CLAIM, "claimName")
          .or(() -> Container.Reference.read(volume.at("configMap"), ObjectKind.CONFIG_MAP, "name"))
          .or(() -> Container.Reference.read(volume.at("secret"), ObjectKind.SECRET, "secretName"))
          .ifPresent(source -> volumes.put(name, source));
    }
    return new PodSpec(
        containers,
        Collections.unmodifiableMap(volumes),
        pod.at("restartPolicy").choice(ALWAYS, ON_FAILURE, NEVER),
        pod.at("terminationGracePeriodSeconds").nanos(0),
        pod.at("nodeName").text(),
        Constraints.read(pod),
        containers.stream().map(Container::requests).reduce(Resources.NONE, Resources::plus));
  }

  public Resources limits() {
    return containers.stream().map(Container::limits).reduce(Resources.NONE, Resources::plus);
  }

  /** The names of its persistent volume claims. */
  public List<String> claims() {
    return volumes.values().stream()
        .filter(each -> each.kind() == ObjectKind.CLAIM)
        .map(Container.Reference::name)
        .toList();
  }

  public boolean isBestEffort() {
    return requests.equals(Resources.NONE);
  }

  public String qosClass() {
    boolean isGuaranteed =
        containers.stream()
            .allMatch(
                each ->
                    each.limits().milliCpu() > 0
                        && each.limits().memoryBytes() > 0
                        && each.limits().equals(each.requests()));
    return isGuaranteed ? "Guaranteed" : isBestEffort() ? "BestEffort" : "Burstable";
  }
}
