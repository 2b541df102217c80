package dev.skew.serve.cli.input;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import picocli.CommandLine.TypeConversionException;

/** A timestamp argument in either format that Prometheus accepts. */
public record QueryTime(long millis) {

  /** Reads {@code 2026-11-02T00:00:15Z} or {@code 1793577615.5}. */
  public static QueryTime parse(String text) {
    try {
      return new QueryTime(
          text.contains(":")
              ? OffsetDateTime.parse(text).toInstant().toEpochMilli()
              : millis(new BigDecimal(text)));
    } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
      throw new TypeConversionException(
          "'"
              + text
              + "' is not a valid time; expected RFC 3339 (2026-11-02T00:00:15Z) or a Unix"
              + " timestamp");
    }
  }

  public static long millis(BigDecimal seconds) {
    return seconds.movePointRight(3).setScale(0, RoundingMode.HALF_UP).longValueExact();
  }
}
