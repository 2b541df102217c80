package dev.skew.alerts.backtest;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Adds staleness markers to raw samples. Neither the query API nor OpenMetrics carries them. */
public final class StaleMarkers implements SeriesSource {
  private static final int MARKER_BYTES = 64;

  private final SeriesSource raw;
  private final Map<Labels, NavigableSet<Long>> markers = new HashMap<>();
  private long count;

  public StaleMarkers(SeriesSource raw) {
    this.raw = raw;
  }

  /**
   * Ends each regularly scraped series at its first missing scrape, as {@code scrape/scrape.go}
   * does. Irregular timestamps come from the exporter, and Prometheus does not mark such series.
   */
  static StaleMarkers infer(SeriesSource raw, long defaultIntervalMillis) {
    StaleMarkers result = new StaleMarkers(raw);
    for (Series series : raw.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      Samples samples = Sampling.readAll(series);
      missedScrapes(samples, defaultIntervalMillis).forEach(at -> result.add(series.labels(), at));
      dumpedMarkers(samples).forEach(at -> result.add(series.labels(), at));
    }
    return result;
  }

  private static List<Long> missedScrapes(Samples samples, long defaultIntervalMillis) {
    List<Long> missed = new ArrayList<>();
    int irregular = 0;
    for (int i = 0; i < samples.size(); i++) {
      long interval = Sampling.intervalAt(samples, i).orElse(defaultIntervalMillis);
      long at = samples.millisAt(i);
      double scrapes =
          i + 1 < samples.size() ? (double) (samples.millisAt(i + 1) - at) / interval : 2;
      if (scrapes > 1.5) {
        missed.add(at + interval);
      }
      if (Math.abs(scrapes - Math.rint(scrapes)) > 0.1) {
        irregular++;
      }
    }
    return irregular > samples.size() / 4 ? List.of() : missed;
  }

  /** promtool dumps a marker as NaN. Unlike a NaN value, a marker always follows a number. */
  private static List<Long> dumpedMarkers(Samples samples) {
    List<Long> found = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      if (Double.isNaN(samples.valueAt(i))) {
        if (Double.isNaN(samples.valueAt(i - 1))) {
          return List.of();
        }
        found.add(samples.millisAt(i));
      }
    }
    return found;
  }

  /** Adds a marker, which replaces a sample with the same timestamp. */
  public void add(Labels series, long atMillis) {
    markers.computeIfAbsent(series, key -> new TreeSet<>()).add(atMillis);
    count++;
  }

  public long estimatedBytes() {
    return count * MARKER_BYTES;
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> selected = new ArrayList<>();
    for (Series each : raw.select(matchers, fromMillis, toMillis)) {
      NavigableSet<Long> times = markers.get(each.labels());
      selected.add(times == null ? each : new Marked(each.labels(), each, times));
    }
    return selected;
  }

  private record Marked(Labels labels, Series raw, NavigableSet<Long> times) implements Series {
    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      long next = fromMillis;
      for (long marker : times.subSet(fromMillis, true, toMillis, true)) {
        raw.read(next, marker - 1, into);
        into.add(marker, Samples.STALE);
        next = marker + 1;
      }
      raw.read(next, toMillis, into);
    }
  }
}
