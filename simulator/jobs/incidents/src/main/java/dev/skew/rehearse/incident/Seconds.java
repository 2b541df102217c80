package dev.skew.rehearse.incident;

import java.math.BigDecimal;

/** Formats nanoseconds as exact seconds without trailing zeros. */
public final class Seconds {

  private Seconds() {}

  static BigDecimal of(long nanos) {
    BigDecimal seconds = BigDecimal.valueOf(nanos, 9).stripTrailingZeros();
    return seconds.scale() < 0 ? seconds.setScale(0) : seconds;
  }

  public static String text(long nanos) {
    return of(nanos).toPlainString();
  }
}
