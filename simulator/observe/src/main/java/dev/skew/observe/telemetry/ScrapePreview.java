package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the samples of one scrape that is not stored. */
final class ScrapePreview implements MetricSink {

  private final SeriesLabeler labeler;
  private final TargetConfig config;
  private final List<ScrapedSample> samples = new ArrayList<>();

  ScrapePreview(SeriesLabeler labeler, TargetConfig config) {
    this.labeler = labeler;
    this.config = config;
  }

  @Override
  public void sample(Metric metric, Labels labels, double value) {
    samples.add(new ScrapedSample(metric, labeler.seriesLabels(metric.name(), labels), value));
  }

  @Override
  public void histogram(
      Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
    List<Labels> series = labeler.of(metric, labels, upperBounds);
    double total = 0;
    for (int i = 0; i < counts.length; i++) {
      total += (double) counts[i];
      samples.add(new ScrapedSample(metric, series.get(i), total));
    }
    samples.add(new ScrapedSample(metric, series.get(counts.length), sum));
    samples.add(new ScrapedSample(metric, series.get(counts.length + 1), total));
  }

  /** The first sample of each series after metric relabeling; empty if that fails the scrape. */
  Optional<List<ScrapedSample>> relabeled() {
    Map<Labels, ScrapedSample> kept = new LinkedHashMap<>();
    try {
      for (ScrapedSample each : samples) {
        Labels series = config.relabel(each.series());
        if (!series.isEmpty()) {
          kept.putIfAbsent(series, each.withSeries(series));
        }
      }
    } catch (IllegalArgumentException invalidSeries) {
      return Optional.empty();
    }
    return Optional.of(List.copyOf(kept.values()));
  }
}
