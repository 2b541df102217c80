package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scraping;
import dev.skew.world.node.NodeHandle;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A separate exporter in front of a service, such as redis_exporter. It has the metrics of the
 * product, but neither those of the service's process nor those of an application's requests.
 *
 * @param service the page that the service would have itself
 */
record ExporterEndpoint(
    ScrapeEndpoint service,
    Scraping.SeparateExporter exporter,
    Supplier<Optional<NodeHandle>> process)
    implements ScrapeEndpoint {

  @Override
  public DiscoveredTarget target() {
    return service.target();
  }

  @Override
  public ScrapeEndpoint forAnotherScraper() {
    return new ExporterEndpoint(service.forAnotherScraper(), exporter, process);
  }

  /** An exporter waits for a frozen server, so the scrape times out. */
  @Override
  public ScrapeAnswer respond() {
    return process.get().filter(NodeHandle::isPaused).isPresent()
        ? ScrapeAnswer.SILENCE
        : ScrapeResponses.IMMEDIATE;
  }

  @Override
  public void collect(MetricSink sink) {
    boolean isUp = process.get().filter(NodeHandle::isUp).isPresent();
    if (!exporter.upMetric().isEmpty()) {
      sink.sample(
          Metric.gauge(exporter.upMetric(), "Whether the server answered the exporter."),
          Labels.EMPTY,
          isUp ? 1 : 0);
    }
    if (isUp) {
      service.collect(sink);
    }
  }

  @Override
  public ScheduledMetrics schedule() {
    return service.schedule();
  }

  @Override
  public PossibleSignals possibleSignals() {
    return service.possibleSignals();
  }

  @Override
  public List<Labels> failureSeries() {
    return service.failureSeries();
  }

  @Override
  public List<Labels> failureSeries(Predicate<String> isWanted) {
    return service.failureSeries(isWanted);
  }
}
