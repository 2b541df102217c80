package dev.skew.serve.prometheus;

import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Numbers;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Parses request parameters as Prometheus does, ignoring unknown ones. */
record ApiParameters(Map<String, List<String>> values) {

  List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  /** The first value, or an empty string. */
  String text(String name) {
    List<String> all = all(name);
    return all.isEmpty() ? "" : all.get(0);
  }

  /** An optional time, as Unix seconds or RFC 3339. */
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
      throw parseError(name, "timestamp");
    }
    if (Double.isNaN(seconds.getAsDouble())) {
      throw parseError(name, "timestamp");
    }
    // Grafana sometimes sends milliseconds, which parse as a time in the year 58000.
    double millis = seconds.getAsDouble() * 1000;
    return Math.round(Math.max(-ClockMap.MAX_MILLIS, Math.min(ClockMap.MAX_MILLIS, millis)));
  }

  /** Parses seconds, or a duration such as {@code 1m30s}. */
  long durationMillis(String name) {
    String text = text(name);
    OptionalDouble seconds = Numbers.parseSigned(text);
    if (seconds.isPresent() && Double.isFinite(seconds.getAsDouble())) {
      return Math.round(seconds.getAsDouble() * 1000);
    }
    try {
      return Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw parseError(name, "duration");
    }
  }

  private ApiException parseError(String name, String type) {
    return ApiException.ofParameter(
        name, "cannot parse \"%s\" to a valid %s".formatted(text(name), type));
  }

  /** Parses a limit; 0 means none. */
  int limit(String name) {
    String text = text(name);
    if (!text.matches("[0-9]{0,9}")) {
      throw ApiException.ofParameter(
          name, "must be a non-negative integer (0 for no limit), got \"%s\"".formatted(text));
    }
    return text.isEmpty() ? 0 : Integer.parseInt(text);
  }
}
