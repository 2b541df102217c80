package dev.skew.system.kubernetes.metrics;

import dev.skew.kernel.Seed;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * kube-state-metrics for the view with one pod per machine, without the series that could never
 * change here. {@code kube_node_info} is left out too: KubeletDown fires for a cluster that has it
 * and no scraped kubelets.
 */
final class ViewStateMetrics implements ScrapeEndpoint {

  private final KubernetesApi api;
  private final ObjectStore store; // stays empty, and converts times
  private final Map<Object, Cached> cache = new HashMap<>(); // never iterated

  private record Cached(Object state, ObjectPage page) {}

  ViewStateMetrics(KubernetesApi api, Scenario scenario) {
    this.api = api;
    this.store = new ObjectStore(scenario.start().getEpochSecond(), new Seed(0).random());
  }

  @Override
  public DiscoveredTarget target() {
    return DiscoveredTarget.KUBE_STATE;
  }

  @Override
  public List<Labels> failureSeries() {
    ObjectPage page = new ObjectPage(store);
    api.nodes().forEach(node -> ViewSeries.anticipate(node, page));
    return page.series().stream().distinct().toList();
  }

  @Override
  public void collect(MetricSink sink) {
    for (KubeNode node : api.nodes()) {
      page(node, ViewSeries.state(node), page -> ViewSeries.writeNode(node, page)).writeTo(sink);
    }
    for (KubePod pod : api.pods()) {
      page(pod, ViewSeries.state(pod), page -> ViewSeries.writePod(pod, page)).writeTo(sink);
    }
    for (KubeWorkload each : api.workloads()) {
      List<?> key = List.of(each.isDeployment(), each.name());
      page(key, each, page -> ViewSeries.writeWorkload(each, page)).writeTo(sink);
    }
  }

  /** The page of an object, which is written again when its state has changed. */
  private ObjectPage page(Object key, Object state, Consumer<ObjectPage> writer) {
    Cached cached = cache.get(key);
    if (cached == null || !cached.state().equals(state)) {
      cached = new Cached(state, new ObjectPage(store));
      writer.accept(cached.page());
      cache.put(key, cached);
    }
    return cached.page();
  }
}
