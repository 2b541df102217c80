package dev.skew.rehearse.meter;

import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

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

  /** A duration rounded to whole seconds: {@code 4m7s}. */
  public static String wholeSeconds(double seconds) {
    return Quantities.duration(Duration.ofSeconds(Math.round(seconds)));
  }

  /** An elapsed time in minutes and seconds: {@code 4:07}, {@code 64:07}. */
  public static String stopwatch(long nanos) {
    long seconds = nanos / 1_000_000_000;
    return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
  }

  /** A timestamp, to the second. */
  public static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Rounded down to a thousandth of a percent, so that shares never add up to more than 100%. */
  public static String percent(double fraction) {
    double step = fraction >= 0.01 ? 1e-3 : 1e-5;
    return number(100 * step * Math.floor(fraction / step + 1e-6)) + "%";
  }

  /** A rate in scenario syntax, which is never zero. */
  public static String rate(double perSecond) {
    return number(Math.max(0.001, perSecond)) + "/s";
  }

  public static BigDecimal round(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros();
  }
}
