package dev.skew.observe.exposition;

import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Writes a store as OpenMetrics with timestamps, for {@code promtool tsdb create-blocks-from
 * openmetrics}. The format has no stale markers, so an ended series remains visible for the
 * lookback period.
 */
public final class OpenMetricsDump {

  private OpenMetricsDump() {}

  /** Writes all series of a store without its history, followed by {@code # EOF}. */
  public static void write(TimeSeriesStore store, Appendable out) throws IOException {
    Map<String, Metric> families = new HashMap<>();
    for (Metric metric : store.metrics()) {
      sampleNames(metric).forEach(name -> families.put(name, metric));
    }
    Map<String, List<Series>> sorted = new TreeMap<>();
    for (Series series : store.withoutHistory().select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      String name = series.labels().metric();
      Metric metric = families.computeIfAbsent(name, other -> Metric.untyped(other, ""));
      sorted.computeIfAbsent(metric.name(), other -> new ArrayList<>()).add(series);
    }
    for (List<Series> family : sorted.values()) {
      String name = family.get(0).labels().metric();
      out.append(TextFormat.OPEN_METRICS.header(Objects.requireNonNull(families.get(name))));
      for (Series series : family) {
        write(series, out);
      }
    }
    out.append(TextFormat.OPEN_METRICS.footer());
  }

  private static List<String> sampleNames(Metric metric) {
    String name = metric.name();
    return switch (metric.type()) {
      case HISTOGRAM -> List.of(name + "_bucket", name + "_sum", name + "_count");
      case SUMMARY -> List.of(name, name + "_sum", name + "_count");
      case COUNTER, GAUGE, UNTYPED -> List.of(name);
    };
  }

  private static void write(Series series, Appendable out) throws IOException {
    String text = TextFormat.series(series.labels().metric(), series.labels());
    Samples samples = Samples.of(series, Long.MIN_VALUE, Long.MAX_VALUE);
    for (int i = 0; i < samples.size(); i++) {
      if (!Samples.isStale(samples.valueAt(i))) {
        out.append(text).append(' ').append(FloatText.plain(samples.valueAt(i))).append(' ');
        out.append(seconds(samples.millisAt(i))).append('\n');
      }
    }
  }

  /** Formats milliseconds as seconds: {@code 12}, {@code 12.345}. */
  static String seconds(long millis) {
    if (millis % 1000 == 0) {
      return Long.toString(millis / 1000);
    }
    String fraction = Long.toString(1000 + Math.abs(millis % 1000)).substring(1);
    return (millis < 0 ? "-" : "") + Math.abs(millis / 1000) + "." + fraction;
  }
}
