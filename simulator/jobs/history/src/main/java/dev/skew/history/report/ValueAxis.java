package dev.skew.history.report;

import dev.skew.history.threshold.ThresholdChart;
import dev.skew.judge.rule.ValueUnit;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The vertical axis of a threshold's chart. If spikes would flatten the other values, it is
 * logarithmic far from the usual value. The web UI has the same scale in value-axis.ts.
 *
 * @param detail the distance from the usual value that must stay readable
 */
record ValueAxis(double low, double high, double usual, double detail) {

  /** A linear axis spans at most this many times {@code detail}. */
  private static final int MAX_LINEAR_RATIO = 15;

  private static final int MAX_LINEAR_STEPS = 6;
  private static final List<Double> TICK_FRACTIONS = List.of(0.0, 0.25, 0.5, 0.75, 1.0);

  /** How far a tick may move to reach a round value, as a fraction of the axis. */
  private static final double TICK_TOLERANCE = 0.08;

  private static final int UNIT_DIGITS = 4;
  private static final MathContext LABEL_DIGITS = new MathContext(7);

  /** An axis for the chart's values and the thresholds that are drawn over them. */
  static ValueAxis of(ThresholdChart chart, List<Double> thresholds) {
    List<@Nullable Float> compared = chart.upper() ? chart.high() : chart.low();
    double[] values = finite(compared).toArray();
    DoubleStream extremes = DoubleStream.concat(finite(chart.low()), finite(chart.high()));
    double[] all = DoubleStream.concat(extremes, finite(thresholds)).toArray();
    double usual = quantile(values, 0.5);
    double[] deviations = DoubleStream.of(values).map(value -> Math.abs(value - usual)).toArray();
    double[] margins =
        finite(thresholds).map(value -> Math.abs(value - usual)).filter(each -> each > 0).toArray();
    double margin = Math.min(quantile(margins, 0), quantile(deviations, 1));
    return new ValueAxis(
        quantile(all, 0), quantile(all, 1), usual, Math.max(margin, quantile(deviations, 0.75)));
  }

  static String label(double value, ValueUnit unit) {
    return unit == ValueUnit.NONE ? label(value) : unit.text(value, UNIT_DIGITS);
  }

  /** Formats a value as {@code 0.9995}, {@code 1200} or {@code 2.5M}. */
  static String label(double value) {
    BigDecimal rounded = new BigDecimal(value, LABEL_DIGITS).stripTrailingZeros();
    double size = Math.abs(value);
    if (size < 1e-4 || size >= 1e15) {
      return rounded.toString();
    }
    if (size < 1e6) {
      return rounded.toPlainString();
    }
    NumberFormat compact =
        NumberFormat.getCompactNumberInstance(Locale.US, NumberFormat.Style.SHORT);
    compact.setMaximumFractionDigits(LABEL_DIGITS.getPrecision());
    return compact.format(rounded.doubleValue());
  }

  boolean isCompressed() {
    return detail > 0 && high - low > MAX_LINEAR_RATIO * detail;
  }

  /** Where a value lies, from 0 at the bottom to 1 at the top. */
  double fraction(double value) {
    return low == high ? 0.5 : (level(value) - level(low)) / (level(high) - level(low));
  }

  List<Double> ticks() {
    if (low == high) {
      return List.of(low);
    }
    if (isCompressed()) {
      return TICK_FRACTIONS.stream().map(this::roundValueNear).toList();
    }
    double least = (high - low) / MAX_LINEAR_STEPS;
    double power = powerOfTenBelow(least);
    double step =
        DoubleStream.of(power, 2 * power, 5 * power)
            .filter(each -> each >= least)
            .findFirst()
            .orElse(10 * power);
    return LongStream.rangeClosed((long) Math.ceil(low / step), (long) Math.floor(high / step))
        .mapToObj(i -> (double) i * step)
        .toList();
  }

  /** On a compressed axis, the inverse hyperbolic sine of the distance from the usual value. */
  private double level(double value) {
    if (!isCompressed()) {
      return value;
    }
    double distance = Math.abs(value - usual) / detail;
    return Math.copySign(Math.log(distance + Math.hypot(distance, 1)), value - usual);
  }

  private double roundValueNear(double fraction) {
    double from = Math.max(low, compressedValueAt(fraction - TICK_TOLERANCE));
    double to = Math.min(high, compressedValueAt(fraction + TICK_TOLERANCE));
    double fine = powerOfTenBelow(to - from);
    return DoubleStream.of(10 * fine, 5 * fine, fine)
        .map(step -> Math.ceil(from / step) * step)
        .filter(value -> value <= to)
        .findFirst()
        .orElse(from);
  }

  private double compressedValueAt(double fraction) {
    return usual + detail * Math.sinh(level(low) + fraction * (level(high) - level(low)));
  }

  private static double powerOfTenBelow(double value) {
    return Math.pow(10, Math.floor(Math.log10(value)));
  }

  private static DoubleStream finite(List<? extends @Nullable Number> values) {
    return values.stream()
        .filter(Objects::nonNull)
        .mapToDouble(Number::doubleValue)
        .filter(Double::isFinite);
  }

  /** Returns zero if there are no values. */
  private static double quantile(double[] values, double rank) {
    double[] sorted = DoubleStream.of(values).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[(int) (rank * (sorted.length - 1))];
  }
}
