package dev.skew.rehearse.incident.metrics;

import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Formats measured values with no more digits than a measurement supports. */
public final class Units {
  private Units() {}

  /** Three significant digits. */
  public static String number(double value) {
    return round(value).toPlainString();
  }

  /** A duration in scenario syntax: three significant digits, or whole seconds if that is finer. */
  public static String duration(double seconds) {
    long micros =
        Math.abs(seconds) >= 100
            ? Math.round(seconds) * 1_000_000
            : round(seconds).movePointRight(6).longValue();
    if (micros != 0 && Math.abs(micros) < 60_000_000) {
      BigDecimal value = BigDecimal.valueOf(micros);
      int scale = Math.abs(micros) < 1000 ? 0 : Math.abs(micros) < 1_000_000 ? 3 : 6;
      return value.movePointLeft(scale).stripTrailingZeros().toPlainString()
          + List.of("us", "ms", "s").get(scale / 3);
    }
    return Quantities.duration(Duration.of(micros, ChronoUnit.MICROS));
  }

  /** A timestamp, to the second. */
  public static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  static BigDecimal round(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros();
  }
}
