package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.List;

/** Another pod of an exporter that describes other objects. Its series have no past. */
record SecondInstance(ScrapeEndpoint first) implements ScrapeEndpoint {
  @Override
  public DiscoveredTarget target() {
    DiscoveredTarget old = first.target();
    return new DiscoveredTarget(old.job(), old.node() + "-2", old.role(), old.region(), old.port());
  }

  @Override
  public void collect(MetricSink sink) {}

  @Override
  public void collectRecent(MetricSink sink) {
    first.collect(sink);
    first.collectRecent(sink);
  }

  @Override
  public List<Labels> failureSeries() {
    return List.of();
  }
}
