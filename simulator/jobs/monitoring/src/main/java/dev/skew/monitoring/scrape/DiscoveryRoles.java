package dev.skew.monitoring.scrape;

import static dev.skew.monitoring.scrape.Discoverable.META;

import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives the manifests the meta labels of each role, as Prometheus does in {@code
 * discovery/kubernetes}.
 */
record DiscoveryRoles(ClusterObjects cluster, Overlays overlays) {

  List<Manifest> objectsOf(String role) {
    return role.equals("pod") ? cluster.workloads() : cluster.services();
  }

  Stream<Discoverable> targetsOf(String role, Manifest object) {
    return switch (role) {
      case "pod" -> ofWorkload(object);
      case "service" -> ofService(object);
      case "endpoints", "endpointslice" -> ofEndpoints(object, role).stream();
      default -> Stream.empty();
    };
  }

  /** What all targets of a Service or a workload have in common. */
  Discoverable withoutPort(Manifest object) {
    return object.isService() ? service(object) : withPod(bare(object), object);
  }

  /** One target for each declared port, and one for each container without any. */
  private Stream<Discoverable> ofWorkload(Manifest workload) {
    return ofContainers(
        withPod(bare(workload).settling("service_").settling("endpoint"), workload), workload)
        .stream();
  }

  private List<Discoverable> ofContainers(Discoverable pod, Manifest workload) {
    List<Discoverable> targets = new ArrayList<>();
    for (ConfigFile container : workload.containers()) {
      boolean isInit =
          !workload.template().items("spec", "containers").stream()
              .map(each -> each.text("name"))
              .toList()
              .contains(container.text("name"));
      Discoverable named =
          pod.with(META + "pod_container_name", container.text("name"))
              .with(META + "pod_container_init", String.valueOf(isInit));
      if (container.items("ports").isEmpty() && !isInit) {
        targets.add(named.with(Target.ADDRESS, Discoverable.POD_IP));
      }
      for (ConfigFile port : container.items("ports")) {
        targets.add(
            named
                .with(Target.ADDRESS, Discoverable.POD_IP + ":" + port.text("containerPort"))
                .with(META + "pod_container_port_name", port.text("name"))
                .with(META + "pod_container_port_number", port.text("containerPort"))
                .with(META + "pod_container_port_protocol", port.textOr("protocol", "TCP")));
      }
    }
    return targets;
  }

  private Stream<Discoverable> ofService(Manifest service) {
    Discoverable shared = service(service).settling("pod_").settling("endpoint");
    Optional<String> host =
        overlays
            .nameOf(service)
            .flatMap(
                name ->
                    overlays
                        .namespaceOf(service)
                        .map(namespace -> name + "." + namespace + ".svc"));
    return service.file().items("spec", "ports").stream()
        .map(
            port ->
                shared
                    .with(Target.ADDRESS, host.map(name -> name + ":" + port.text("port")))
                    .with(META + "service_port_name", port.text("name"))
                    .with(META + "service_port_number", port.text("port")));
  }

  /** One target for each port of the Service, and one for each further port of its pods. */
  private List<Discoverable> ofEndpoints(Manifest service, String role) {
    boolean isSlice = role.equals("endpointslice");
    String family = META + (isSlice ? role : "endpoint");
    String portName = family + "_port_name";
    Discoverable unnamed = service(service).with(portName, "").with(META + "pod_phase", "Running");
    Discoverable shared =
        isSlice
            ? unnamed.settling("endpoint_").settling("endpoints_")
            : unnamed
                .settling("endpointslice_")
                .with(META + "endpoints_name", overlays.nameOf(service));
    List<Manifest> workloads = cluster.workloadsOf(service);
    List<Discoverable> containerPorts =
        workloads.stream()
            .flatMap(each -> ofContainers(withPod(shared, each), each).stream())
            .filter(each -> each.labels().known().containsKey(META + "pod_container_port_number"))
            .toList();

    List<Discoverable> targets = new ArrayList<>();
    List<Discoverable> further = new ArrayList<>(containerPorts);
    for (ConfigFile port : service.file().items("spec", "ports")) {
      String wanted = port.text(port.has("targetPort") ? "targetPort" : "port");
      List<Discoverable> behind =
          containerPorts.stream().filter(each -> isAtPort(each, wanted)).toList();
      further.removeAll(behind);
      if (behind.isEmpty()) {
        Discoverable pod = workloads.size() == 1 ? withPod(shared, workloads.get(0)) : shared;
        behind = List.of(pod.with(Target.ADDRESS, Discoverable.POD_IP + ":" + wanted));
      }
      behind.forEach(
          each -> targets.add(backedByPod(each, family).with(portName, port.text("name"))));
    }
    targets.addAll(further);
    return targets;
  }

  private static Discoverable backedByPod(Discoverable target, String family) {
    return target.object().file().has("spec", "selector")
        ? target
            .with(family + "_address_target_kind", "Pod")
            .with(family + "_address_target_name", target.value(META + "pod_name"))
        : target;
  }

  private static boolean isAtPort(Discoverable target, String nameOrNumber) {
    return Stream.of("name", "number")
        .flatMap(key -> target.value(META + "pod_container_port_" + key).stream())
        .anyMatch(nameOrNumber::equals);
  }

  private Discoverable bare(Manifest object) {
    return new Discoverable(object, PartialLabels.ANY, List.of())
        .with(Discoverable.NAMESPACE, overlays.namespaceOf(object));
  }

  private Discoverable service(Manifest service) {
    return bare(service)
        .with(META + "service_name", overlays.nameOf(service))
        .withAll("service_label", overlays.labelsOf(service.file()))
        .withAll("service_annotation", overlays.annotationsOf(service.file()));
  }

  private Discoverable withPod(Discoverable target, Manifest workload) {
    Optional<String> name =
        overlays.nameOf(workload).filter(each -> workload.kind().equals("Deployment"));
    return target
        .with(META + "pod_name", name.map(each -> each + Discoverable.POD_SUFFIX))
        .with(META + "pod_ip", Discoverable.POD_IP)
        .with(META + "pod_phase", "Running")
        .with(META + "pod_ready", "true")
        .settling("pod_container_port_")
        .withAll("pod_label", overlays.labelsOf(workload.template()))
        .withAll("pod_annotation", overlays.annotationsOf(workload.template()));
  }
}
