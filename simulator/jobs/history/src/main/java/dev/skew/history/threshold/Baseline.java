package dev.skew.history.threshold;

import dev.skew.history.backtest.History;
import dev.skew.history.edit.SelectorEdits;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.world.fault.Quantities;
import java.util.List;

/**
 * An earlier level of a series, with which a rule can compare its value.
 *
 * @param millis the offset, or the length of the window
 * @param isRatio whether the threshold is a factor instead of a difference
 */
record Baseline(Kind kind, long millis, boolean isRatio) {

  enum Kind {
    /** The value at the same time of an earlier day. */
    SAME_TIME,
    /** The mean over a window that ends now. */
    RECENT_MEAN
  }

  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

  /** The baselines, in order of preference: a longer memory keeps an alert firing for longer. */
  static final List<Baseline> ALL =
      List.of(
          new Baseline(Kind.SAME_TIME, DAY_MILLIS, /* isRatio= */ true),
          new Baseline(Kind.SAME_TIME, DAY_MILLIS, /* isRatio= */ false),
          new Baseline(Kind.RECENT_MEAN, 6 * HOUR_MILLIS, /* isRatio= */ false),
          new Baseline(Kind.RECENT_MEAN, HOUR_MILLIS, /* isRatio= */ true),
          new Baseline(Kind.RECENT_MEAN, HOUR_MILLIS, /* isRatio= */ false),
          new Baseline(Kind.RECENT_MEAN, HOUR_MILLIS / 4, /* isRatio= */ false));

  /** Whether a history is long and fine enough to try it. */
  boolean suits(History history, long stepMillis) {
    // The lookback of an export grows with the distance of its points.
    boolean hasSeveralPoints = millis >= 3 * history.settings().lookbackMillis();
    return hasSeveralPoints
        && history.range().millis() >= 3 * millis
        && millis >= 4 * stepMillis
        && millis % stepMillis == 0;
  }

  String description() {
    return kind == Kind.SAME_TIME
        ? "the day before"
        : "the mean of the last " + Durations.format(millis);
  }

  /** Each value relative to the baseline. */
  Track relative(Track track) {
    int steps = track.stepsIn(millis);
    float[] result =
        kind == Kind.SAME_TIME ? shifted(track.values, steps) : means(track.values, steps);
    for (int i = 0; i < result.length; i++) {
      result[i] = isRatio ? track.values[i] / result[i] : track.values[i] - result[i];
    }
    return track.with(result);
  }

  private static float[] shifted(float[] values, int steps) {
    float[] earlier = RecordedValues.absent(values.length);
    if (steps < values.length) {
      System.arraycopy(values, 0, earlier, steps, values.length - steps);
    }
    return earlier;
  }

  private static float[] means(float[] values, int steps) {
    float[] means = new float[values.length];
    double sum = 0;
    int count = 0;
    for (int i = 0; i < values.length; i++) {
      if (Float.isFinite(values[i])) {
        sum += values[i];
        count++;
      }
      if (i >= steps && Float.isFinite(values[i - steps])) {
        sum -= values[i - steps];
        count--;
      }
      means[i] = (float) (sum / count);
    }
    return means;
  }

  /**
   * The measured value stays on the left, so that {@code $value} in annotations keeps its meaning.
   */
  String condition(RuleLimit original, double threshold, long stepMillis) {
    String limit = limit(levelOf(original.measured(), stepMillis), threshold);
    return PromqlEngine.format(original.measured()) + " " + original.symbol() + " " + limit;
  }

  /** Applies a threshold to the text of a level. */
  private String limit(String level, double threshold) {
    return isRatio
        ? Quantities.number(threshold) + " * " + level
        : level + (threshold < 0 ? " - " : " + ") + Quantities.number(Math.abs(threshold));
  }

  private String levelOf(Expr measured, long stepMillis) {
    if (kind == Kind.SAME_TIME) {
      return operand(SelectorEdits.earlier(measured, millis));
    }
    boolean isPlain =
        measured instanceof Expr.VectorSelector selector
            && selector.shift().equals(new Expr.Shift(0, null));
    return "avg_over_time(%s[%s%s])"
        .formatted(
            isPlain ? PromqlEngine.format(measured) : "(" + PromqlEngine.format(measured) + ")",
            Durations.format(millis),
            isPlain ? "" : ":" + Durations.format(stepMillis));
  }

  private static String operand(Expr expression) {
    String text = PromqlEngine.format(expression);
    return expression instanceof Expr.Binary ? "(" + text + ")" : text;
  }
}
