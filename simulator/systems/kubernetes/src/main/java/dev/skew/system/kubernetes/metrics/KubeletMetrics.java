package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.monitor.ScrapeResponses;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.ContainerWorker;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.system.kubernetes.node.PodWorker;
import dev.skew.system.kubernetes.node.Volume;
import java.util.List;
import java.util.stream.Stream;

/** A kubelet's own page. */
final class KubeletMetrics implements ScrapeEndpoint {
  static final Metric NODE_NAME = Metric.gauge("kubelet_node_name", "The name of the node.");
  static final Metric PODS =
      Metric.gauge("kubelet_running_pods", "Number of pods that have a running sandbox.");
  static final Metric CONTAINERS =
      Metric.gauge(
          "kubelet_running_containers",
          "Number of running containers, and of exited ones that are kept.");
  static final Metric EVICTIONS =
      Metric.counter(
          "kubelet_evictions",
          "Total number of pods evicted under pressure; absent until the first.");
  static final Metric CAPACITY =
      Metric.gauge("kubelet_volume_stats_capacity_bytes", "Size of a mounted volume.");
  static final Metric AVAILABLE =
      Metric.gauge("kubelet_volume_stats_available_bytes", "Free space of a mounted volume.");
  static final Metric USED =
      Metric.gauge("kubelet_volume_stats_used_bytes", "Used space of a mounted volume.");
  static final Metric INODES =
      Metric.gauge("kubelet_volume_stats_inodes", "Number of inodes of a mounted volume.");
  static final Metric FREE_INODES =
      Metric.gauge(
          "kubelet_volume_stats_inodes_free", "Number of free inodes of a mounted volume.");
  static final Metric USED_INODES =
      Metric.gauge(
          "kubelet_volume_stats_inodes_used", "Number of used inodes of a mounted volume.");

  private static final Labels RUNNING = Labels.of("container_state", "running");
  private static final Labels EXITED = Labels.of("container_state", "exited");
  private static final List<String> SIGNALS =
      List.of("memory.available", "nodefs.available", "nodefs.inodesFree");

  private final DiscoveredTarget target;
  private final KubernetesCluster cluster;
  private final Kubelet kubelet;
  private final Exporter process;
  private final Labels node;

  /**
   * @param process exports the metrics that every process has
   */
  KubeletMetrics(
      DiscoveredTarget target, KubernetesCluster cluster, Kubelet kubelet, Exporter process) {
    this.target = target;
    this.cluster = cluster;
    this.kubelet = kubelet;
    this.process = process;
    this.node = Labels.of("node", target.node());
  }

  @Override
  public DiscoveredTarget target() {
    return target;
  }

  @Override
  public ScrapeAnswer respond() {
    return ScrapeResponses.ofProcess(kubelet.host().server());
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    List<ContainerWorker> containers =
        kubelet.workers().stream().flatMap(each -> each.containers().stream()).toList();
    process.collect(sink);
    page.flag(NODE_NAME, node, true);
    page.count(PODS, kubelet.workers().stream().filter(PodWorker::isMounted).count());
    page.count(
        CONTAINERS,
        RUNNING,
        containers.stream().filter(each -> each.process().isPresent()).count());
    page.count(CONTAINERS, EXITED, containers.stream().filter(KubeletMetrics::hasExited).count());
    kubelet.evictions().forEach((signal, count) -> page.count(EVICTIONS, ofSignal(signal), count));
    mountedClaims().forEach(claim -> collect(claim, page));
  }

  private static boolean hasExited(ContainerWorker container) {
    ContainerStatus status = container.status();
    return status.lastTermination().isPresent()
        || status.state() instanceof ContainerStatus.Terminated;
  }

  private static Labels ofSignal(String signal) {
    return Labels.of("eviction_signal", signal);
  }

  private Stream<Claim> mountedClaims() {
    return kubelet.workers().stream()
        .filter(PodWorker::isMounted)
        .map(PodWorker::pod)
        .flatMap(
            pod ->
                pod.spec().claims().stream().map(name -> pod.key().sibling(ObjectKind.CLAIM, name)))
        .distinct()
        .flatMap(key -> cluster.store().find(Claim.class, key).stream());
  }

  private void collect(Claim claim, MetricWriter page) {
    Labels own = ObjectPage.identity(claim);
    Volume volume = cluster.volumes().of(claim);
    page.count(CAPACITY, own, volume.capacityBytes());
    page.count(AVAILABLE, own, volume.capacityBytes() - volume.usedBytes());
    page.count(USED, own, volume.usedBytes());
    page.count(INODES, own, volume.inodes());
    page.count(FREE_INODES, own, volume.inodes() - volume.usedInodes());
    page.count(USED_INODES, own, volume.usedInodes());
  }

  @Override
  public List<Labels> failureSeries() {
    return SIGNALS.stream()
        .map(each -> ofSignal(each).with(Labels.NAME, EVICTIONS.name()))
        .toList();
  }
}
