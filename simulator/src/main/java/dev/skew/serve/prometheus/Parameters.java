package dev.skew.serve.prometheus;

import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Numbers;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Parameters of a request, read as Prometheus reads them. Nobody minds unknown ones. */
record Parameters(Map<String, List<String>> values) {

  List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  /** The first of this name, or nothing at all. */
  String text(String name) {
    List<String> all = all(name);
    return all.isEmpty() ? "" : all.get(0);
  }

  /** A time that may be left out: seconds since the epoch, or RFC 3339. */
  OptionalLong time(String name) {
    return text(name).isEmpty() ? OptionalLong.empty() : OptionalLong.of(requiredTime(name));
  }

  long requiredTime(String name) {
    String text = text(name);
    OptionalDouble seconds = Numbers.parseSigned(text);
    try {
      if (seconds.isEmpty()) {
        return OffsetDateTime.parse(text).toInstant().toEpochMilli();
      }
    } catch (DateTimeException | ArithmeticException e) {
      throw unreadable(name, "timestamp");
    }
    if (Double.isNaN(seconds.getAsDouble())) {
      throw unreadable(name, "timestamp");
    }
    // Grafana sends milliseconds now and then, which are seconds of the year 58000.
    double millis = seconds.getAsDouble() * 1000;
    return Math.round(Math.max(-ClockMap.FAR_MILLIS, Math.min(ClockMap.FAR_MILLIS, millis)));
  }

  /** Milliseconds of a span: seconds, or a duration such as {@code 1m30s}. */
  long span(String name) {
    String text = text(name);
    OptionalDouble seconds = Numbers.parseSigned(text);
    if (seconds.isPresent() && Double.isFinite(seconds.getAsDouble())) {
      return Math.round(seconds.getAsDouble() * 1000);
    }
    try {
      return Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw unreadable(name, "duration");
    }
  }

  private ApiException unreadable(String name, String what) {
    return ApiException.ofParameter(
        name, "cannot parse \"%s\" to a valid %s".formatted(text(name), what));
  }

  /** How many are wanted; 0 for all. */
  int limit(String name) {
    String text = text(name);
    if (!text.matches("[0-9]{0,9}")) {
      throw ApiException.ofParameter(
          name, "must be a non-negative integer (0 for no limit), got \"%s\"".formatted(text));
    }
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }
}
