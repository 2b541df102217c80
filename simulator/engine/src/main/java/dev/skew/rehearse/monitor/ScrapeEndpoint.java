package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.List;
import java.util.function.Predicate;

/** A metrics page in a run. As an exporter, it writes the series that history can precede. */
public interface ScrapeEndpoint extends Exporter {
  DiscoveredTarget target();

  /** The outcome of a scrape now. */
  default ScrapeAnswer respond() {
    return ScrapeResponses.IMMEDIATE;
  }

  /** Writes the other series: those of short-lived objects, which have no past. */
  default void collectRecent(MetricSink sink) {}

  /**
   * The same page for a second scraper. An endpoint whose samples depend on earlier scrapes must
   * return a new instance, so that one scraper does not change what the other sees.
   */
  default ScrapeEndpoint forAnotherScraper() {
    return this;
  }

  /** The metrics whose samples the real exporter gives their own timestamps. */
  default List<Metric> timestamped() {
    return List.of();
  }

  default ScheduledMetrics schedule() {
    return ScheduledMetrics.NONE;
  }

  /** The signals that its process may report later. */
  default PossibleSignals possibleSignals() {
    return new PossibleSignals();
  }

  /** The series that it may export later, such as after a failure, without target labels. */
  List<Labels> failureSeries();

  /** The series that appear only in a failure; it may leave out unwanted metrics. */
  default List<Labels> failureSeries(Predicate<String> isWanted) {
    return failureSeries();
  }
}
