package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.TargetSource;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.system.kubernetes.node.PodWorker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Finds the pods that run services. A pod is listed from when it has an address until it ends. */
final class PodDiscovery implements Supplier<List<TargetSource.Guest>> {
  private static final String META = "__meta_kubernetes_pod_";

  private final KubernetesCluster cluster;
  private Map<PodWorker, Known> known = Map.of(); // never iterated

  private record Known(Manifest manifest, TargetSource.Guest guest) {}

  PodDiscovery(KubernetesCluster cluster) {
    this.cluster = cluster;
  }

  /** The targets of one pod for each container of the scenario that runs a service. */
  static List<DiscoveredTarget> examples(Scenario scenario) {
    List<Topology.Node> machines = scenario.topology().withRole(KubernetesSettings.ROLE);
    if (machines.isEmpty()) {
      return List.of();
    }
    List<String> services = scenario.machinery().services().serviceNames();
    List<DiscoveredTarget> targets = new ArrayList<>();
    for (KubernetesSettings.Use use :
        scenario.machinery().section(KubernetesSettings.class).containers()) {
      ObjectKey key = use.workload().key();
      Container container = use.container();
      if (services.contains(container.program())) {
        Map<String, String> annotations =
            use.workload().preview() instanceof Templated workload
                ? workload.template().annotations()
                : Map.of();
        DiscoveredTarget.Pod pod =
            new DiscoveredTarget.Pod(
                key.namespace(),
                key.name() + "-0",
                container.name(),
                metadata(use.labels(), annotations, "10.244.0.2"));
        targets.addAll(DiscoveredTarget.of(scenario, machines.get(0), container.program(), pod));
      }
    }
    return targets;
  }

  private static Labels metadata(
      Map<String, String> labels, Map<String, String> annotations, String ip) {
    Map<String, String> all = new TreeMap<>(Map.of(META + "ip", ip));
    labels.forEach((name, value) -> all.put(META + "label_" + sanitized(name), value));
    annotations.forEach((name, value) -> all.put(META + "annotation_" + sanitized(name), value));
    return Labels.of(all);
  }

  private static String sanitized(String name) {
    return name.replaceAll("\\W", "_");
  }

  @Override
  public List<TargetSource.Guest> get() {
    Map<PodWorker, Known> before = known;
    known = new HashMap<>();
    List<TargetSource.Guest> guests = new ArrayList<>();
    for (Kubelet kubelet : cluster.kubelets()) {
      for (PodWorker worker : kubelet.workers()) {
        Pod pod = worker.pod();
        if (worker.serverContainer().isPresent()
            && pod.exists()
            && !pod.hasEnded()
            && pod.status().sandbox().isPresent()) {
          Known current = before.get(worker);
          if (current == null || !current.manifest().equals(pod.manifest())) {
            current = new Known(pod.manifest(), guest(kubelet, worker));
          }
          known.put(worker, current);
          guests.add(current.guest());
        }
      }
    }
    return guests;
  }

  private TargetSource.Guest guest(Kubelet kubelet, PodWorker worker) {
    Pod pod = worker.pod();
    Container container = worker.serverContainer().orElseThrow();
    Labels metadata =
        metadata(pod.labels(), pod.annotations(), pod.status().sandbox().orElseThrow().ip());
    return new TargetSource.Guest(
        kubelet.machine(),
        container.program(),
        new DiscoveredTarget.Pod(pod.namespace(), pod.name(), container.name(), metadata),
        worker::server,
        () -> isEndpoint(pod, container.program()));
  }

  /** Discovery lists unready pods too. A scenario can omit a Service that only serves metrics. */
  private boolean isEndpoint(Pod pod, String program) {
    KubernetesSettings settings = cluster.settings();
    return cluster.store().all(Service.class).stream().anyMatch(each -> each.selects(pod))
        || settings.containers().stream()
            .noneMatch(
                use ->
                    use.container().program().equals(program)
                        && KubernetesSettings.serviceOf(use, settings.objects()).isPresent());
  }
}
