package dev.skew.system.kubernetes.metrics;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exporter.FilteredSink;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.monitor.ScrapeResponses;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.system.kubernetes.node.PodWorker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The page of a kubelet's cAdvisor. */
final class CadvisorMetrics implements ScrapeEndpoint {
  static final Metric CORES = Metric.gauge("machine_cpu_cores", "Number of CPUs of the node.");
  static final Metric MEMORY = Metric.gauge("machine_memory_bytes", "Memory of the node.");

  private final DiscoveredTarget target;
  private final Kubelet kubelet;
  private final MachineClock clock;
  private final ObjectStore store;
  private Map<PodWorker, CgroupSeries> pods = Map.of();

  CadvisorMetrics(DiscoveredTarget target, Kubelet kubelet, MachineClock clock, ObjectStore store) {
    this.target = target;
    this.kubelet = kubelet;
    this.clock = clock;
    this.store = store;
  }

  @Override
  public DiscoveredTarget target() {
    return target;
  }

  @Override
  public ScrapeEndpoint forAnotherScraper() {
    return new CadvisorMetrics(target, kubelet, clock, store);
  }

  @Override
  public ScrapeAnswer respond() {
    return ScrapeResponses.ofProcess(kubelet.host().server());
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(FilteredSink.demandedBy(sink));
    page.count(CORES, kubelet.host().spec().cores());
    page.count(MEMORY, kubelet.host().spec().memoryBytes());
    collect(page, /* withPast= */ true);
  }

  @Override
  public void collectRecent(MetricSink sink) {
    collect(new MetricWriter(FilteredSink.demandedBy(sink)), /* withPast= */ false);
  }

  private void collect(MetricWriter page, boolean withPast) {
    Map<PodWorker, CgroupSeries> before = pods;
    pods = new HashMap<>(); // never iterated
    for (PodWorker worker : kubelet.workers()) {
      if (worker.isMounted()) {
        CgroupSeries known = before.get(worker);
        CgroupSeries series = known == null ? new CgroupSeries(worker, store) : known;
        pods.put(worker, series);
        series.collect(page, withPast, clock.wallNanos() / SimTime.SECOND);
      }
    }
  }

  @Override
  public List<Metric> timestamped() {
    return CgroupSeries.TIMESTAMPED;
  }

  @Override
  public List<Labels> failureSeries() {
    return List.of();
  }
}
