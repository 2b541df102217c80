package dev.skew.observe.telemetry;

import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A scrape cache entry, which maps one exported sample or histogram to its stored series. */
final class ScrapeCacheEntry {

  private final Metric metric;
  private final Labels labels;
  private final double[] bounds;
  private final @Nullable StoredSeries[] series;

  /**
   * @param bounds the bounds of a histogram's buckets; empty for a sample
   * @param series one, or those of the buckets, the sum and the count; null where relabeling drops
   *     one
   */
  ScrapeCacheEntry(Metric metric, Labels labels, double[] bounds, @Nullable StoredSeries[] series) {
    this.metric = metric;
    this.labels = labels;
    this.bounds = bounds;
    this.series = series;
  }

  /** Usually fast, because exporters reuse the same objects. */
  boolean matches(Metric otherMetric, Labels otherLabels, double[] otherBounds) {
    return metric.name().equals(otherMetric.name())
        && labels.equals(otherLabels)
        && (bounds == otherBounds || Arrays.equals(bounds, otherBounds));
  }

  String name() {
    return metric.name();
  }

  Key key() {
    return new Key(metric.name(), labels);
  }

  /** Identifies an entry within one scrape. */
  record Key(String metric, Labels labels) {}

  @Nullable StoredSeries series(int index) {
    return series[index];
  }

  /** Skips series that already have a sample at this time. */
  void add(TimeSeriesStore store, long atMillis, double value) {
    for (StoredSeries each : series) {
      if (each != null) {
        store.offer(each, atMillis, value);
      }
    }
  }

  /** Stops storing the series that nothing reads. */
  void dropUnread(Predicate<String> isRead) {
    for (int i = 0; i < series.length; i++) {
      StoredSeries each = series[i];
      if (each != null && !isRead.test(each.labels().metric())) {
        series[i] = null;
      }
    }
  }

  /** Looks up its series again, because the store removes those that ended long ago. */
  void refresh(TimeSeriesStore store) {
    for (int i = 0; i < series.length; i++) {
      StoredSeries old = series[i];
      series[i] = old == null ? null : store.series(old.labels());
    }
  }
}
