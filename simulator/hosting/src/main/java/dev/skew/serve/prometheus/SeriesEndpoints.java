package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** The endpoints for series, labels and metric metadata. */
record SeriesEndpoints(
    TimeSeriesStore store, ClockMap clock, LongSupplier nowMillis, PromqlOptions options) {

  private static final String MATCH = "match[]";
  private static final long LOOKBACK_MILLIS = 5 * 60_000;

  ApiResult series(ApiParameters parameters) {
    if (parameters.all(MATCH).isEmpty()) {
      throw new ApiException(ApiException.Kind.BAD_DATA, "no match[] parameter provided");
    }
    LimitedList<Labels> found = LimitedList.of(selected(parameters), parameters.limit("limit"));
    return new ApiResult(found.items().stream().map(Labels::toMap), found.warnings(), List.of());
  }

  ApiResult labelNames(ApiParameters parameters) {
    NavigableSet<String> names = new TreeSet<>();
    selected(parameters).forEach(each -> names.addAll(each.names()));
    return ApiResult.of(LimitedList.of(names, parameters.limit("limit")));
  }

  ApiResult labelValues(String name, ApiParameters parameters) {
    NavigableSet<String> values = new TreeSet<>();
    selected(parameters).forEach(each -> values.add(each.get(name)));
    values.remove("");
    return ApiResult.of(LimitedList.of(values, parameters.limit("limit")));
  }

  /** The series that match any selector, or all series if there is none. */
  private NavigableSet<Labels> selected(ApiParameters parameters) {
    OptionalLong start = parameters.time("start");
    OptionalLong end = parameters.time("end");
    // A wall time range of a paused or slow sandbox may contain no scrape, yet queries have
    // results.
    long lookback = clock.isAbsolute() ? 0 : LOOKBACK_MILLIS;
    long now = nowMillis.getAsLong();
    long from =
        start.isPresent() ? clock.toQueryTime(start.getAsLong(), now) - lookback : Long.MIN_VALUE;
    long to = end.isPresent() ? clock.toQueryTime(end.getAsLong(), now) : Long.MAX_VALUE;
    NavigableSet<Labels> selected = new TreeSet<>();
    for (List<LabelMatcher> selector : selectors(parameters)) {
      store.select(selector, from, to).stream().map(Series::labels).forEach(selected::add);
    }
    return selected;
  }

  private List<List<LabelMatcher>> selectors(ApiParameters parameters) {
    List<List<LabelMatcher>> selectors = new ArrayList<>();
    for (String each : parameters.all(MATCH)) {
      try {
        selectors.add(new PromqlEngine(options).parseSelector(each));
      } catch (PromqlParseException e) {
        throw ApiException.ofParameter(MATCH, String.valueOf(e.getMessage()));
      }
    }
    return selectors.isEmpty() ? List.of(List.of()) : selectors;
  }

  /** Includes the metrics that Prometheus generates itself, such as {@code up}. */
  ApiResult metadata(ApiParameters parameters) {
    String name = parameters.text("metric");
    Collection<Metric> metrics =
        store.metrics().stream()
            .filter(each -> name.isEmpty() || each.name().equals(name))
            .toList();
    LimitedList<Metric> found = LimitedList.of(metrics, parameters.limit("limit"));
    JsonObject.Fields data =
        json ->
            found
                .items()
                .forEach(
                    each -> json.putObjects(each.name(), List.of(each), SeriesEndpoints::write));
    return new ApiResult(data, found.warnings(), List.of());
  }

  /** Only OpenMetrics expositions have units. */
  private static void write(JsonObject json, Metric metric) {
    json.put("type", type(metric)).put("help", metric.help()).put("unit", "");
  }

  private static String type(Metric metric) {
    return metric.type() == Metric.Type.UNTYPED
        ? "unknown"
        : metric.type().name().toLowerCase(Locale.ROOT);
  }
}
