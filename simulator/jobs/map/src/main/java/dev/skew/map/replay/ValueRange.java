package dev.skew.map.replay;

import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The lowest and the highest value of a series in some period. */
record ValueRange(double min, double max) {

  /** A range must grow by more than this factor to stand out from the usual variation. */
  private static final double SIGNIFICANT_FACTOR = 2;

  private static final double ROUNDING_ERROR = 1e-9;

  /** Returns empty if no value is a number. */
  static Optional<ValueRange> of(DoubleStream values) {
    DoubleSummaryStatistics numbers =
        values.filter(each -> !Double.isNaN(each)).summaryStatistics();
    return numbers.getCount() == 0
        ? Optional.empty()
        : Optional.of(new ValueRange(numbers.getMin(), numbers.getMax()));
  }

  /**
   * Whether the series has moved, compared with a healthy period.
   *
   * @param healthy null if the series did not exist then, in which case any value but 0 is a
   *     movement
   */
  boolean hasMovedFrom(@Nullable ValueRange healthy) {
    if (healthy == null) {
      return min != 0 || max != 0;
    }
    return width() > SIGNIFICANT_FACTOR * healthy.width() + ROUNDING_ERROR;
  }

  /**
   * Whether the series was constant in a healthy period, and has fallen to half of that or less.
   */
  boolean hasDroppedFrom(ValueRange healthy) {
    return healthy.isConstant() && healthy.min > 0 && SIGNIFICANT_FACTOR * min <= healthy.min;
  }

  boolean isConstant() {
    return width() == 0;
  }

  private double width() {
    return max - min;
  }
}
