package dev.skew.rehearse.incident.fit;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/**
 * Searches for the size of a fault that gives the recorded impact, assuming that a larger fault
 * does more harm. It scales the size until one was too small and one too large, and then takes
 * their geometric mean.
 */
final class SizeSearch {

  /** The largest factor by which one step scales a size. */
  static final double MAX_STEP = 3;

  private static final MathContext THREE_DIGITS = new MathContext(3);

  private double tooSmall = 0;
  private double tooLarge = Double.POSITIVE_INFINITY;

  /**
   * The size to try next; empty if this one is right or at its limit.
   *
   * @param size a number with an optional unit, such as {@code 20%} or {@code 500ms}
   * @param shortfall the recorded impact divided by the one that this size gave
   */
  Optional<String> next(String size, double shortfall) {
    if (shortfall == 1) {
      return Optional.empty();
    }
    String unit = size.replaceAll("[\\d.]", "");
    double tried = Double.parseDouble(size.replace(unit, ""));
    if (shortfall > 1) {
      tooSmall = tried;
    } else {
      tooLarge = tried;
    }
    boolean isBracketed = tooSmall > 0 && Double.isFinite(tooLarge);
    double step = Math.max(1 / MAX_STEP, Math.min(MAX_STEP, shortfall));
    double estimate = isBracketed ? Math.sqrt(tooSmall * tooLarge) : tried * step;
    double next = unit.equals("%") ? Math.min(100, estimate) : Math.max(1, estimate);
    return next == tried
        ? Optional.empty()
        : Optional.of(new BigDecimal(next, THREE_DIGITS).toPlainString() + unit);
  }
}
