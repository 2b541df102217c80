package dev.skew.serve.http.jaeger;

import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.world.fault.Quantities;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The conditions that one span of a trace must meet ({@code query_parser.go} and {@code
 * http_gateway.go} in Jaeger). An empty text matches any, and so does a longest duration of zero.
 *
 * @param fromMicros the earliest start, in wall time
 */
record TraceSearch(
    String service,
    String operation,
    Map<String, String> tags,
    long fromMicros,
    long toMicros,
    long minNanos,
    long maxNanos,
    int limit) {

  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_LIMIT = 1_000;

  /** Reads the parameters of {@code /api/traces}. */
  static TraceSearch of(QueryParameters query) {
    Optional<Long> end = query.parsed("end", Long::valueOf);
    long start = startMicros(query, end.orElseGet(() -> System.currentTimeMillis() * 1_000));
    Map<String, String> tags = query.tagPairs("tag");
    long min = query.parsed("minDuration", TraceSearch::nanos).orElse(0L);
    long max = query.parsed("maxDuration", TraceSearch::nanos).orElse(0L);
    if (max != 0 && max < min) {
      throw HttpProblem.badRequest("'maxDuration' should be greater than 'minDuration'");
    }
    tags.putAll(query.tagObjects("tags"));
    return new TraceSearch(
        query.text("service").orElse(""),
        query.text("operation").orElse(""),
        tags,
        start,
        end.orElse(Long.MAX_VALUE),
        min,
        max,
        query.parsed("limit", Integer::valueOf).orElse(DEFAULT_LIMIT));
  }

  /** Jaeger's UI sends the lookback {@code custom} for a range that the user has entered. */
  private static long startMicros(QueryParameters query, long endMicros) {
    Function<String, Long> startOfLookback =
        lookback -> lookback.equals("custom") ? 0 : endMicros - nanos(lookback) / 1_000;
    return query
        .parsed("start", Long::valueOf)
        .or(() -> query.parsed("lookback", startOfLookback))
        .orElse(0L);
  }

  /** Reads the parameters of {@code /api/v3/traces} and {@code /api/v3/trace-summaries}. */
  static TraceSearch ofVersion3(QueryParameters query) {
    Optional<Long> start = query.version3("query.startTimeMin", TraceSearch::micros);
    Optional<Long> end = query.version3("query.startTimeMax", TraceSearch::micros);
    if (start.isEmpty() || end.isEmpty()) {
      throw HttpProblem.badRequest("query.startTimeMin and query.startTimeMax are required");
    }
    if (start.get() >= end.get()) {
      throw HttpProblem.badRequest("query.startTimeMin must be before query.startTimeMax");
    }
    if (query.text("query.filter").isPresent()) {
      throw HttpProblem.badRequest("query.filter is not supported; use query.attributes");
    }
    return new TraceSearch(
        query.version3("query.serviceName").orElse(""),
        query.version3("query.operationName").orElse(""),
        query.tagObjects("query.attributes"),
        start.get(),
        end.get(),
        query.version3("query.durationMin", TraceSearch::nanos).orElse(0L),
        query.version3("query.durationMax", TraceSearch::nanos).orElse(0L),
        query
            .version3("query.searchDepth", Integer::valueOf)
            .or(() -> query.parsed("query.num_traces", Integer::valueOf))
            .orElse(DEFAULT_LIMIT));
  }

  private static long nanos(String text) {
    return text.equals("0") ? 0 : Quantities.duration(text.replace('\u00b5', 'u')).toNanos();
  }

  /** Grafana does not encode the plus sign of a time zone, which then arrives as a space. */
  private static long micros(String text) {
    Instant time = OffsetDateTime.parse(text.replace(' ', '+')).toInstant();
    return Math.multiplyExact(time.getEpochSecond(), 1_000_000) + time.getNano() / 1_000;
  }

  /** The first of these traces that match. */
  List<WallTrace> select(List<WallTrace> traces) {
    return traces.stream()
        .filter(trace -> trace.spans().stream().anyMatch(span -> matches(trace, span)))
        .limit(limit > 0 ? Math.min(limit, MAX_LIMIT) : MAX_LIMIT)
        .toList();
  }

  private boolean matches(WallTrace trace, TraceSpan span) {
    // Clients see durations in whole microseconds, and search for what they see.
    long nanos = span.span().durationNanos() / 1_000 * 1_000;
    return (service.isEmpty() || service.equals(span.span().service()))
        && (operation.isEmpty() || operation.equals(span.name()))
        && trace.startMicros(span) >= fromMicros
        && trace.startMicros(span) <= toMicros
        && nanos >= minNanos
        && (maxNanos == 0 || nanos <= maxNanos)
        && (tags.isEmpty() || SpanTags.hasAll(span, tags));
  }
}
