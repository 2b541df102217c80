package dev.skew.observe.promql;

import dev.skew.observe.telemetry.Labels;
import java.util.Arrays;

/** One series of a vector at all steps. */
final class Column {

  private static final long ABSENT_BITS = 0x7ff8_0000_5ca1_ab1eL;

  /** A NaN that arithmetic never produces; operations check for it before computing. */
  static final double ABSENT = Double.longBitsToDouble(ABSENT_BITS);

  private final Labels labels;
  private final double[] values;
  private final boolean dropsName;

  /**
   * Wraps the values without copying them.
   *
   * @param values one per step; {@link #ABSENT} where the series has no sample
   * @param dropsName whether the metric name is dropped at the end of the query (delayed name
   *     removal)
   */
  Column(Labels labels, double[] values, boolean dropsName) {
    this.labels = labels;
    this.values = values;
    this.dropsName = dropsName;
  }

  Labels labels() {
    return labels;
  }

  double[] values() {
    return values;
  }

  boolean dropsName() {
    return dropsName;
  }

  static boolean isAbsent(double value) {
    return Double.doubleToRawLongBits(value) == ABSENT_BITS;
  }

  static boolean isPresent(double value) {
    return Double.doubleToRawLongBits(value) != ABSENT_BITS;
  }

  static double[] absent(int steps) {
    double[] values = new double[steps];
    Arrays.fill(values, ABSENT);
    return values;
  }

  boolean isPresentAt(int step) {
    return isPresent(values[step]);
  }

  static boolean isEmpty(double[] values) {
    for (double value : values) {
      if (isPresent(value)) {
        return false;
      }
    }
    return true;
  }
}
