package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.world.node.NodeHandle;
import java.util.List;

/** A page on one host. */
record Endpoint(DiscoveredTarget target, Page page, NodeHandle host, Exporter exporter)
    implements ScrapeEndpoint {

  @Override
  public ScrapeAnswer respond() {
    return page.respond(host);
  }

  @Override
  public void collect(MetricSink sink) {
    exporter.collect(sink);
  }

  /** Any host can become the primary, and get any kind of session. */
  @Override
  public List<Labels> failureSeries() {
    return page.exampleSeries().toList();
  }
}
