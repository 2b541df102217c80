package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.List;

/** A target that Prometheus is configured to scrape, but that has no metrics page. */
record PagelessEndpoint(DiscoveredTarget target) implements ScrapeEndpoint {

  @Override
  public ScrapeAnswer respond() {
    return ScrapeResponses.REFUSED;
  }

  @Override
  public void collect(MetricSink sink) {}

  @Override
  public List<Labels> failureSeries() {
    return List.of();
  }
}
