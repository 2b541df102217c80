package dev.skew.rehearse.init.draft;

import java.math.BigDecimal;
import java.math.MathContext;

/** Numbers as a person would write them, with three significant digits. */
final class Units {

  private static final MathContext DIGITS = new MathContext(3);

  private Units() {}

  static String number(double value) {
    return new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString();
  }

  /** Rounded down to a thousandth of a percent, so that shares never add up to more than 100%. */
  static String percent(double fraction) {
    double step = fraction >= 0.01 ? 1e-3 : 1e-5;
    return number(100 * step * Math.floor(fraction / step + 1e-6)) + "%";
  }

  static String rate(double perSecond) {
    return number(Math.max(0.001, perSecond)) + "/s";
  }

  static String duration(double seconds) {
    if (seconds < 0.001) {
      return Math.max(1, Math.round(seconds * 1e6)) + "us";
    }
    return seconds < 1 ? number(seconds * 1e3) + "ms" : number(seconds) + "s";
  }
}
