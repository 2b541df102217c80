package dev.skew.observe.telemetry;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The series that a scraper writes about each of its targets. */
final class ScrapeReport {

  private static final List<Metric> METRICS =
      List.of(
          Scraper.UP,
          Metric.gauge("scrape_duration_seconds", "Duration of the scrape."),
          Metric.gauge("scrape_samples_scraped", "Number of samples the target exposed."),
          Metric.gauge(
              "scrape_samples_post_metric_relabeling",
              "Number of samples remaining after metric relabeling."),
          Metric.gauge("scrape_series_added", "Number of new series in this scrape."));

  private final TimeSeriesStore store;
  private final List<StoredSeries> series;

  ScrapeReport(Labels target, TimeSeriesStore store) {
    this.store = store;
    METRICS.forEach(store::declare);
    this.series =
        METRICS.stream()
            .map(metric -> store.series(target.with(Labels.NAME, metric.name())))
            .toList();
  }

  void write(long atMillis, boolean isUp, double seconds, int samples, int kept, int added) {
    double[] values = {isUp ? 1 : 0, seconds, samples, kept, added};
    for (int i = 0; i < values.length; i++) {
      store.offer(series.get(i), atMillis, values[i]);
    }
  }

  static Map<Labels, Double> ofSuccess(Labels target, double seconds, int samples, int kept) {
    double[] values = {1, seconds, samples, kept, 0};
    Map<Labels, Double> report = new TreeMap<>();
    for (int i = 0; i < values.length; i++) {
      report.put(target.with(Labels.NAME, METRICS.get(i).name()), values[i]);
    }
    return report;
  }

  void end(long atMillis) {
    series.forEach(each -> store.offer(each, atMillis, Samples.STALE));
  }
}
