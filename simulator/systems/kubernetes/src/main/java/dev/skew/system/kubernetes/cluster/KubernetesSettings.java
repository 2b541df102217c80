package dev.skew.system.kubernetes.cluster;

import dev.skew.rehearse.scenario.Placed;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.Template;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.node.ImageSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The section {@code kubernetes} of a scenario.
 *
 * @param namespace the namespace of the objects that name none
 * @param maxPods the most pods per node
 * @param objects what the run starts with, in an order in which it can be created
 * @param containers the containers of all workloads and pods among the objects
 */
public record KubernetesSettings(
    String namespace,
    int maxPods,
    List<Image> images,
    List<Manifest> objects,
    List<Use> containers) {
  public static final String ROLE = "kubernetes";
  public static final KubernetesSettings DEFAULT =
      new KubernetesSettings(Namespace.DEFAULT, 110, List.of(), List.of());

  /**
   * A program in the registry.
   *
   * @param tags the tags that can be pulled besides the ones in the manifests
   */
  public record Image(String name, List<String> tags, ImageSpec spec) {}

  /** A container in a manifest. */
  public record Use(
      Manifest workload, Map<String, String> labels, Container container, int replicas) {}

  public KubernetesSettings {
    images = List.copyOf(images);
    objects = List.copyOf(objects);
    containers = List.copyOf(containers);
  }

  public KubernetesSettings(
      String namespace, int maxPods, List<Image> images, List<Manifest> objects) {
    this(namespace, maxPods, images, objects, containersOf(objects));
  }

  public ImageSpec imageOf(String program) {
    return images.stream()
        .filter(each -> each.name().equals(program))
        .map(Image::spec)
        .findFirst()
        .orElse(ImageSpec.DEFAULT);
  }

  /** Puts a key that names no namespace into that of the scenario. */
  public ObjectKey resolve(ObjectKey key) {
    return key.namespace().isEmpty() ? new ObjectKey(key.kind(), namespace, key.name()) : key;
  }

  /** The deployments, stateful sets and cron jobs. */
  public List<ObjectKey> workloads() {
    return objects.stream()
        .map(Manifest::key)
        .filter(key -> isServer(key.kind()) || key.kind() == ObjectKind.CRON_JOB)
        .toList();
  }

  static List<Use> containersOf(List<Manifest> manifests) {
    List<Use> uses = new ArrayList<>();
    for (Manifest manifest : manifests) {
      ApiObject<?> object = manifest.preview();
      int replicas = object instanceof Scalable scalable ? scalable.replicas() : 0;
      if (object instanceof Templated workload) {
        Template template = workload.template();
        template
            .spec()
            .containers()
            .forEach(each -> uses.add(new Use(manifest, template.labels(), each, replicas)));
      } else if (object instanceof Pod pod) {
        pod.spec().containers().forEach(each -> uses.add(new Use(manifest, pod.labels(), each, 1)));
      }
    }
    return uses;
  }

  /** The programs that deployments and stateful sets run. */
  public List<Placed> programs() {
    return containers().stream()
        .filter(use -> isServer(use.workload().key().kind()))
        .map(
            use ->
                new Placed(
                    use.container().program(),
                    use.workload().key().namespace(),
                    use.workload().key().name(),
                    use.replicas()))
        .toList();
  }

  static boolean isServer(ObjectKind kind) {
    return kind == ObjectKind.DEPLOYMENT || kind == ObjectKind.STATEFUL_SET;
  }

  /** The first service that selects the pods of a container. */
  public static Optional<Service> serviceOf(Use use, List<Manifest> manifests) {
    return manifests.stream()
        .filter(each -> each.key().kind() == ObjectKind.SERVICE)
        .map(each -> (Service) each.preview())
        .filter(each -> each.selects(use.workload().key().namespace(), use.labels()))
        .findFirst();
  }

  /** The port to which the service of a container sends its requests. */
  public int portOf(Use use) {
    return serviceOf(use, objects)
        .flatMap(service -> service.spec().ports().stream().findFirst())
        .flatMap(port -> use.container().findPort(port.target()))
        .orElseGet(use.container()::mainPort);
  }
}
