package dev.skew.system.kubernetes.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The specification of a pod.
 *
 * @param volumes the claims, config maps and secrets that it mounts, by volume name
 * @param graceNanos how long a stopping pod may take before it is killed
 * @param nodeName the node that it asks for; empty to let the scheduler choose
 * @param requests the sum of the requests of its containers
 */
public record PodSpec(
    List<Container> containers,
    Map<String, Container.Reference> volumes,
    PodRestartPolicy restartPolicy,
    long graceNanos,
    String nodeName,
    Constraints constraints,
    Resources requests) {
  private static final int MAX_CONTAINERS = 10;

  static PodSpec read(Fields pod) {
    List<Container> containers = readContainers(pod.at("containers"));
    return new PodSpec(
        containers,
        readVolumes(pod.at("volumes")),
        PodRestartPolicy.read(pod.at("restartPolicy"), PodRestartPolicy.values()),
        pod.at("terminationGracePeriodSeconds").nanos(0),
        pod.at("nodeName").text(),
        Constraints.read(pod),
        containers.stream().map(Container::requests).reduce(Resources.NONE, Resources::plus));
  }

  private static List<Container> readContainers(Fields field) {
    List<Container> containers = field.required().list(Container::read);
    long names = containers.stream().map(Container::name).distinct().count();
    if (containers.size() > MAX_CONTAINERS || names < containers.size()) {
      throw field.invalid(
          "must have up to %d containers with different names".formatted(MAX_CONTAINERS));
    }
    return containers;
  }

  /** Skips the volumes that refer to no other object, such as an {@code emptyDir}. */
  private static Map<String, Container.Reference> readVolumes(Fields field) {
    Map<String, Container.Reference> volumes = new LinkedHashMap<>();
    for (Fields volume : field.items()) {
      String name = volume.at("name").name();
      Container.Reference.read(volume.at("persistentVolumeClaim"), ObjectKind.CLAIM, "claimName")
          .or(() -> Container.Reference.read(volume.at("configMap"), ObjectKind.CONFIG_MAP, "name"))
          .or(() -> Container.Reference.read(volume.at("secret"), ObjectKind.SECRET, "secretName"))
          .ifPresent(source -> volumes.put(name, source));
    }
    return Collections.unmodifiableMap(volumes);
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

  public QosClass qosClass() {
    if (containers.stream().allMatch(PodSpec::isGuaranteed)) {
      return QosClass.GUARANTEED;
    }
    return isBestEffort() ? QosClass.BEST_EFFORT : QosClass.BURSTABLE;
  }

  private static boolean isGuaranteed(Container container) {
    Resources limits = container.limits();
    return limits.milliCpu() > 0 && limits.memoryBytes() > 0 && limits.equals(container.requests());
  }
}
