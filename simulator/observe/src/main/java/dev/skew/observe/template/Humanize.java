package dev.skew.observe.template;

import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.Quotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The {@code humanize} functions of Prometheus ({@code template/template.go}): four digits and a
 * unit.
 */
final class Humanize {

  private static final List<String> LARGE = List.of("k", "M", "G", "T", "P", "E", "Z", "Y");
  private static final List<String> BINARY =
      List.of("ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi");
  private static final List<String> SMALL = List.of("m", "u", "n", "p", "f", "a", "z", "y");

  private Humanize() {}

  /** Converts a number, numeric string or duration to a double. */
  static double number(Object value) {
    if (value instanceof Double number) {
      return number;
    }
    if (value instanceof Long number) {
      return number;
    }
    if (value instanceof Duration duration) {
      return duration.toNanos() / 1e9;
    }
    if (value instanceof String text) {
      return Numbers.parseSigned(text)
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "strconv.ParseFloat: parsing " + Quotes.quote(text) + ": invalid syntax"));
    }
    throw new IllegalArgumentException("can't convert " + GoFormat.typeOf(value) + " to float");
  }

  private static String fourDigits(double value) {
    return GoFormat.number(value, 'g', 4);
  }

  static String decimal(double value) {
    if (value == 0 || !Double.isFinite(value)) {
      return fourDigits(value);
    }
    return Math.abs(value) >= 1 ? large(value, 1000, LARGE) : small(value);
  }

  static String binary(double value) {
    return Math.abs(value) <= 1 || !Double.isFinite(value)
        ? fourDigits(value)
        : large(value, 1024, BINARY);
  }

  private static String large(double value, int base, List<String> prefixes) {
    double scaled = value;
    String prefix = "";
    for (int i = 0; i < prefixes.size() && Math.abs(scaled) >= base; i++) {
      prefix = prefixes.get(i);
      scaled /= base;
    }
    return fourDigits(scaled) + prefix;
  }

  private static String small(double value) {
    double scaled = value;
    String prefix = "";
    for (int i = 0; i < SMALL.size() && Math.abs(scaled) < 1; i++) {
      prefix = SMALL.get(i);
      scaled *= 1000;
    }
    return fourDigits(scaled) + prefix;
  }

  /**
   * Formats seconds as days, hours, minutes and seconds; only values below a minute keep a
   * fraction.
   */
  static String duration(double seconds) {
    if (!Double.isFinite(seconds)) {
      return fourDigits(seconds);
    }
    if (Math.abs(seconds) < 1) {
      return (seconds == 0 ? fourDigits(seconds) : small(seconds)) + "s";
    }
    String sign = seconds < 0 ? "-" : "";
    long whole = (long) Math.abs(seconds);
    if (whole < 60) {
      return sign + fourDigits(Math.abs(seconds)) + "s";
    }
    long days = whole / 86_400;
    long hours = whole / 3600 % 24;
    String text = whole / 60 % 60 + "m " + whole % 60 + "s";
    text = days > 0 || hours > 0 ? hours + "h " + text : text;
    return sign + (days > 0 ? days + "d " : "") + text;
  }

  static String percentage(double ratio) {
    return fourDigits(ratio * 100) + "%";
  }

  static String timestamp(double seconds) {
    return Double.isFinite(seconds) ? GoFormat.print(time(seconds)) : fourDigits(seconds);
  }

  /** Converts seconds since the epoch to an {@link Instant}, with millisecond precision. */
  static Instant time(double seconds) {
    if (!Double.isFinite(seconds) || Math.abs(seconds) > 1e12) {
      throw new IllegalArgumentException(
          GoFormat.print(seconds) + " cannot be represented as a nanoseconds timestamp");
    }
    return Instant.ofEpochMilli((long) (seconds * 1000));
  }
}
