package dev.skew.serve.agent.author;

import dev.skew.kernel.SimTime;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The times of a range query, and its series in a few lines each.
 *
 * @param originMillis the start of the run, from which the printed times count
 */
record RangeSummary(long originMillis, long startMillis, long endMillis, long stepMillis) {
  private static final int MAX_STEPS = 1_000;
  private static final int MAX_VALUES = 20;
  private static final MathContext DIGITS = new MathContext(4);

  /** With the scrape interval as its step, or a multiple for a long range. */
  static RangeSummary of(Monitoring monitoring, long startNanos, long endNanos) {
    long intervalNanos = monitoring.scrapeSettings().intervalNanos();
    long stepNanos = intervalNanos * (1 + (endNanos - startNanos) / intervalNanos / MAX_STEPS);
    return new RangeSummary(
        monitoring.millisAt(0),
        monitoring.millisAt(startNanos),
        monitoring.millisAt(endNanos),
        stepNanos / SimTime.MILLISECOND);
  }

  /** Its labels, its extremes and its course. */
  String describe(Points series) {
    String[] values = new String[(int) ((endMillis - startMillis) / stepMillis) + 1];
    Arrays.fill(values, "absent");
    DoubleSummaryStatistics extremes = new DoubleSummaryStatistics();
    for (int i = 0; i < series.samples().size(); i++) {
      double value = series.samples().valueAt(i);
      values[(int) ((series.samples().millisAt(i) - startMillis) / stepMillis)] = number(value);
      if (!Double.isNaN(value)) {
        extremes.accept(value);
      }
    }
    String range =
        extremes.getCount() == 0
            ? ""
            : "  min %s, max %s".formatted(number(extremes.getMin()), number(extremes.getMax()));
    return series.labels() + range + "\n  " + course(values);
  }

  /** Every change if there are few, and otherwise evenly spaced values. */
  private String course(String[] values) {
    int[] changes =
        IntStream.range(0, values.length)
            .filter(i -> i == 0 || !values[i].equals(values[i - 1]))
            .toArray();
    boolean isComplete = changes.length <= MAX_VALUES;
    int stride = 1 + values.length / MAX_VALUES;
    IntStream shown =
        isComplete
            ? IntStream.of(changes)
            : IntStream.range(0, values.length).filter(i -> i % stride == 0);
    return shown
        .mapToObj(i -> time(i) + "=" + values[i])
        .collect(Collectors.joining(" ", isComplete ? "changes: " : "samples: ", ""));
  }

  private String time(int step) {
    return Quantities.duration(Duration.ofMillis(startMillis + step * stepMillis - originMillis));
  }

  /** Whole numbers keep all their digits, so that a counter's increase shows. */
  private static String number(double value) {
    return !Double.isFinite(value) || Math.abs(value) >= 1_000
        ? FloatText.plain(Math.rint(value))
        : new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }
}
