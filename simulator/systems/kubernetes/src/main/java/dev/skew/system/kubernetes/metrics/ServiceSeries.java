package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The series of kube-state-metrics for services and their endpoints, for one state of a store. */
final class ServiceSeries {
  static final Metric INFO = Metric.gauge("kube_service_info", "The cluster IP of the service.");
  static final Metric ENDPOINTS =
      Metric.gauge("kube_endpoint_info", "Present for each service that has a selector.");
  static final Metric ADDRESS =
      Metric.gauge(
          "kube_endpoint_address",
          "A port of a pod that the service selects, and whether the pod is ready.");

  /** The active pods that have an address, by each of their labels. */
  private final Map<PodLabel, List<Pod>> pods = new HashMap<>(); // never iterated

  private record PodLabel(String namespace, String key, String value) {}

  /** A port of a selected pod. */
  record Address(String ip, String port, boolean isReady) {}

  ServiceSeries(ObjectStore store) {
    for (Pod pod : store.all(Pod.class)) {
      if (pod.isActive() && pod.status().sandbox().isPresent()) {
        pod.labels()
            .forEach(
                (key, value) ->
                    pods.computeIfAbsent(
                            new PodLabel(pod.namespace(), key, value), label -> new ArrayList<>())
                        .add(pod));
      }
    }
  }

  List<Address> addresses(Service service) {
    List<Pod> candidates =
        service.spec().selector().requirements().stream()
            .map(each -> new PodLabel(service.namespace(), each.key(), each.values().get(0)))
            .map(label -> pods.getOrDefault(label, List.of()))
            .min(Comparator.comparingInt(List::size))
            .orElse(List.of());
    return candidates.stream()
        .filter(service::selects)
        .flatMap(pod -> addresses(service, pod))
        .toList();
  }

  /** A named port that no container declares has no address. */
  private static Stream<Address> addresses(Service service, Pod pod) {
    String ip = pod.status().sandbox().orElseThrow().ip();
    return service.spec().ports().stream()
        .flatMap(
            port -> pod.spec().containers().stream().map(each -> each.portNumber(port.target())))
        .filter(number -> number.chars().allMatch(Character::isDigit))
        .distinct()
        .map(number -> new Address(ip, number, pod.isReady()));
  }

  void write(Service service, ObjectPage page) {
    page.info(
        INFO,
        ObjectPage.identity(service)
            .with("uid", service.uid())
            .with("cluster_ip", service.clusterIp()));
    if (!service.spec().selector().requirements().isEmpty()) {
      page.info(ENDPOINTS, endpoints(service));
      addresses(service).forEach(each -> write(service, each, page));
    }
  }

  private static void write(Service service, Address address, ObjectPage page) {
    page.info(
        ADDRESS,
        endpoints(service)
            .with("ip", address.ip())
            .with("port_number", address.port())
            .with("port_protocol", "TCP")
            .with("ready", Boolean.toString(address.isReady())));
  }

  private static Labels endpoints(Service service) {
    return Labels.of("namespace", service.namespace(), "endpoint", service.name());
  }

  void anticipate(Service service, ObjectPage page) {
    addresses(service)
        .forEach(
            each -> write(service, new Address(each.ip(), each.port(), !each.isReady()), page));
  }
}
