package dev.skew.kernel.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** Formats numbers for JSON, identically on every JVM. */
public final class JsonNumbers {

  private JsonNumbers() {}

  /** Seconds without trailing zeros, exact to the nanosecond. */
  public static BigDecimal seconds(long nanos) {
    return plain(BigDecimal.valueOf(nanos, 9));
  }

  /** Seconds to the millisecond. */
  public static BigDecimal roundedSeconds(long nanos) {
    return plain(BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP));
  }

  /** Rounds to six decimals, which exceeds the precision of any measurement. */
  public static BigDecimal number(Number value) {
    if (value instanceof Long || value instanceof Integer) {
      return BigDecimal.valueOf(value.longValue());
    }
    return plain(BigDecimal.valueOf(value.doubleValue()).setScale(6, RoundingMode.HALF_UP));
  }

  /** Rounds to six decimals; null unless the value is finite. */
  public static @Nullable BigDecimal finite(Number value) {
    return Double.isFinite(value.doubleValue()) ? number(value) : null;
  }

  private static BigDecimal plain(BigDecimal value) {
    BigDecimal stripped = value.stripTrailingZeros();
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }
}
