package dev.skew.serve.http.jaeger;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.world.fault.Quantities;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
  static TraceSearch of(Call call) {
    Optional<Long> end = parameter(call, "end", Long::valueOf);
    long last = end.orElseGet(() -> System.currentTimeMillis() * 1_000);
    long start =
        parameter(call, "start", Long::valueOf)
            .or(
                () ->
                    parameter(
                        call, "lookback", it -> it.equals("custom") ? 0 : last - nanos(it) / 1_000))
            .orElse(0L);
    Map<String, String> tags = new TreeMap<>();
    for (String tag : call.parameters().getOrDefault("tag", List.of())) {
      String[] parts = tag.split(":", 2);
      if (parts.length < 2) {
        throw HttpProblem.badRequest(
            "malformed 'tag' parameter, expecting key:value, received: " + tag);
      }
      tags.put(parts[0], parts[1]);
    }
    long min = parameter(call, "minDuration", TraceSearch::nanos).orElse(0L);
    long max = parameter(call, "maxDuration", TraceSearch::nanos).orElse(0L);
    if (max != 0 && max < min) {
      throw HttpProblem.badRequest("'maxDuration' should be greater than 'minDuration'");
    }
    return new TraceSearch(
        call.parameter("service").orElse(""),
        call.parameter("operation").orElse(""),
        withTags(call, "tags", tags),
        start,
        end.orElse(Long.MAX_VALUE),
        min,
        max,
        parameter(call, "limit", Integer::valueOf).orElse(DEFAULT_LIMIT));
  }

  /** Reads the parameters of {@code /api/v3/traces} and {@code /api/v3/trace-summaries}. */
  static TraceSearch ofVersion3(Call call) {
    Optional<Long> start = version3(call, "query.startTimeMin", TraceSearch::micros);
    Optional<Long> end = version3(call, "query.startTimeMax", TraceSearch::micros);
    if (start.isEmpty() || end.isEmpty()) {
      throw HttpProblem.badRequest("query.startTimeMin and query.startTimeMax are required");
    }
    if (start.get() >= end.get()) {
      throw HttpProblem.badRequest("query.startTimeMin must be before query.startTimeMax");
    }
    if (parameter(call, "query.filter", text -> text).isPresent()) {
      throw HttpProblem.badRequest("query.filter is not supported; use query.attributes");
    }
    return new TraceSearch(
        version3(call, "query.serviceName", text -> text).orElse(""),
        version3(call, "query.operationName", text -> text).orElse(""),
        withTags(call, "query.attributes", new TreeMap<>()),
        start.get(),
        end.get(),
        version3(call, "query.durationMin", TraceSearch::nanos).orElse(0L),
        version3(call, "query.durationMax", TraceSearch::nanos).orElse(0L),
        version3(call, "query.searchDepth", Integer::valueOf)
            .or(() -> parameter(call, "query.num_traces", Integer::valueOf))
            .orElse(DEFAULT_LIMIT));
  }

  /** A parameter by its name, or else by the deprecated form of that name in snake case. */
  static <T> Optional<T> version3(Call call, String name, Function<String, T> reader) {
    String deprecated = name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    return parameter(call, name, reader).or(() -> parameter(call, deprecated, reader));
  }

  /** An empty value counts as absent. */
  static <T> Optional<T> parameter(Call call, String name, Function<String, T> reader) {
    try {
      return call.parameter(name).filter(text -> !text.isEmpty()).map(reader);
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
      String reason =
          e instanceof NumberFormatException ? "must be an integer" : "" + e.getMessage();
      throw HttpProblem.badRequest("unable to parse param '" + name + "': " + reason);
    }
  }

  private static long nanos(String text) {
    return text.equals("0") ? 0 : Quantities.duration(text.replace('\u00b5', 'u')).toNanos();
  }

  /** Grafana does not encode the plus sign of a time zone, which then arrives as a space. */
  private static long micros(String text) {
    Instant time = OffsetDateTime.parse(text.replace(' ', '+')).toInstant();
    return Math.multiplyExact(time.getEpochSecond(), 1_000_000) + time.getNano() / 1_000;
  }

  private static Map<String, String> withTags(Call call, String name, Map<String, String> tags) {
    for (String text : call.parameters().getOrDefault(name, List.of())) {
      if (text.isEmpty()) {
        continue;
      }
      HttpProblem malformed =
          HttpProblem.badRequest(
              "malformed '" + name + "' parameter, expecting a JSON object of strings");
      try {
        JsonNode given = JsonText.mapper().readTree(text);
        if (!given.isObject()
            || !given.properties().stream().allMatch(it -> it.getValue().isTextual())) {
          throw malformed;
        }
        given.properties().forEach(each -> tags.put(each.getKey(), each.getValue().asText()));
      } catch (JsonProcessingException e) {
        throw malformed;
      }
    }
    return tags;
  }

  /** The first of these traces that match. */
  List<WallTrace> select(List<WallTrace> traces) {
    return traces.stream()
        .filter(trace -> trace.spans().stream().anyMatch(span -> matches(trace, span)))
        .limit(limit > 0 ? Math.min(limit, MAX_LIMIT) : MAX_LIMIT)
        .toList();
  }

  private boolean matches(WallTrace trace, TraceSpan span) {
    long nanos = span.span().durationNanos() / 1_000 * 1_000;
    return (service.isEmpty() || service.equals(span.span().service()))
        && (operation.isEmpty() || operation.equals(span.name()))
        && trace.startMicros(span) >= fromMicros
        && trace.startMicros(span) <= toMicros
        && nanos >= minNanos
        && (maxNanos == 0 || nanos <= maxNanos)
        && (tags.isEmpty() || WallTrace.hasTags(span, tags));
  }
}
