package dev.skew.serve.history;

import dev.skew.rehearse.backtest.HistoryException;
import dev.skew.rehearse.backtest.TimeRange;
import dev.skew.rehearse.backtest.TimeRanges;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Splits queries by time to fit the server's limits, and notes which parts were incomplete. */
final class QuerySplitter {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long MAX_RAW_MILLIS = 48 * HOUR_MILLIS;

  /** Prometheus allows 11,000 points per series. */
  private static final long MAX_POINTS = 10_000;

  private static final long TARGET_SAMPLES = 250_000;
  private static final int MAX_WARNINGS = 10;

  /** Successful requests after which a size that once failed is tried again. */
  private static final int PROBE_AFTER = 20;

  /** Receives the response for a closed range. Parts arrive in time order. */
  @FunctionalInterface
  interface PartHandler {
    void accept(TimeRange part, ApiResponse response);
  }

  private final PrometheusClient client;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final List<TimeRange> incomplete = new ArrayList<>();

  QuerySplitter(PrometheusClient client) {
    this.client = client;
  }

  void samples(String selector, TimeRange range, PartHandler handler) {
    split(
        selector,
        range,
        new Sizes(1, 1000, HOUR_MILLIS, MAX_RAW_MILLIS),
        part -> client.samples(selector, part),
        handler);
  }

  /** Evaluates at multiples of the step, because query frontends may align requests to them. */
  void range(String query, TimeRange range, long step, PartHandler handler) {
    TimeRange aligned =
        new TimeRange(
            range.fromMillis() + Math.floorMod(-range.fromMillis(), step),
            range.toMillis() - Math.floorMod(range.toMillis(), step));
    split(
        query,
        aligned,
        new Sizes(step, 1, 1000, MAX_POINTS),
        part -> client.range(query, part, step),
        handler);
  }

  /** Request sizes, in units. */
  private record Sizes(long unitMillis, long min, long first, long max) {}

  private void split(
      String query,
      TimeRange range,
      Sizes sizes,
      Function<TimeRange, ApiResponse> request,
      PartHandler handler) {
    long size = sizes.first;
    long from = range.fromMillis();
    int timeouts = 0;
    int holdFor = 0;
    while (from <= range.toMillis()) {
      size = Math.min(size, (range.toMillis() - from) / sizes.unitMillis + 1);
      TimeRange part = new TimeRange(from, from + (size - 1) * sizes.unitMillis);
      ApiResponse response;
      try {
        response = request.apply(part);
      } catch (QueryLimitException e) {
        if (e.isTimeout() ? ++timeouts > client.retries() : size <= sizes.min) {
          throw new HistoryException(
              e.getMessage()
                  + "; splitting "
                  + query
                  + " did not help, so narrow the selector or raise the limit");
        }
        size = Math.max(sizes.min, size / 2);
        holdFor = PROBE_AFTER;
        continue;
      }
      timeouts = 0;
      from = part.toMillis() + sizes.unitMillis;
      note(query, new TimeRange(part.fromMillis(), from), response);
      handler.accept(part, response);
      long growth = holdFor-- > 0 ? 1 : 4;
      long fitting = size * TARGET_SAMPLES / Math.max(1, response.sampleCount());
      size = Math.max(sizes.min, Math.min(Math.min(size * growth, fitting), sizes.max));
    }
  }

  private void note(String query, TimeRange part, ApiResponse response) {
    for (String warning : response.warnings()) {
      incomplete.add(part);
      if (warnings.size() < MAX_WARNINGS) {
        warnings.add(
            "data may be incomplete; the server warns: " + client.endpoint().sanitize(warning));
      }
    }
    if (response.hasHistograms()) {
      warnings.add(query + " has native histograms, which are not supported and were ignored");
    }
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  TimeRanges incomplete() {
    return new TimeRanges(incomplete);
  }
}
