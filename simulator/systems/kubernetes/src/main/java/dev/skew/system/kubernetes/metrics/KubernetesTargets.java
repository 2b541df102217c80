package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.monitor.TargetSource;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The scrape targets of a simulated cluster, or else that of the view with one pod per machine. */
public final class KubernetesTargets {
  public static final int PORT = 10250;

  static final String KUBELET = "kubelet";
  static final String CADVISOR = "cadvisor";

  private KubernetesTargets() {}

  /** The two pages of a kubelet. */
  public static List<ScrapeJob> jobs() {
    return List.of(
        new ScrapeJob(KUBELET, PORT, "kubelet|^kubernetes.nodes$", "/metrics", true),
        new ScrapeJob(CADVISOR, PORT, "cadvisor", "/metrics/cadvisor", true));
  }

  public static List<DiscoveredTarget> examplePods(Scenario scenario) {
    return PodDiscovery.examples(scenario);
  }

  public static TargetSource.Targets of(Cluster cluster) {
    return cluster
        .find(KubernetesCluster.class)
        .map(each -> simulated(cluster, each))
        .orElseGet(() -> view(cluster));
  }

  private static TargetSource.Targets view(Cluster cluster) {
    if (!cluster.scenario().model().hasKubeStateMetrics()) {
      return TargetSource.Targets.NONE;
    }
    KubernetesApi api = new KubernetesApi(cluster);
    return new TargetSource.Targets(
        List.of(new ViewStateMetrics(api, cluster.scenario())), List::of, List.of(api));
  }

  private static TargetSource.Targets simulated(Cluster cluster, KubernetesCluster kubernetes) {
    List<ScrapeEndpoint> endpoints = new ArrayList<>();
    for (Kubelet kubelet : kubernetes.kubelets()) {
      NodeId node = kubelet.machine().id();
      MachineClock clock = new MachineClock(cluster.queue(), cluster.clocks().of(node));
      for (DiscoveredTarget target : DiscoveredTarget.of(cluster.scenario(), kubelet.machine())) {
        if (target.job().label().equals(KUBELET)) {
          endpoints.add(
              new KubeletMetrics(
                  target,
                  kubernetes,
                  kubelet,
                  kubernetes.exporter(Objects.requireNonNull(cluster.hostIfMachine(node)), clock)));
        } else if (target.job().label().equals(CADVISOR)) {
          endpoints.add(new CadvisorMetrics(target, kubelet, clock, kubernetes.store()));
        }
      }
    }
    endpoints.add(new StateMetrics(kubernetes.store()));
    return new TargetSource.Targets(endpoints, new PodDiscovery(kubernetes), List.of());
  }
}
