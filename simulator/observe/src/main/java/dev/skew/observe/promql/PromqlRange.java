package dev.skew.observe.promql;

import java.util.function.LongUnaryOperator;

/**
 * The evaluation times of a range query: its start, and every step up to its end.
 *
 * @param clock maps the caller's time to the time of the series; must be non-decreasing
 */
public record PromqlRange(
    long startMillis, long endMillis, long stepMillis, LongUnaryOperator clock) {

  /** Creates a range in the time of the series. */
  public PromqlRange(long startMillis, long endMillis, long stepMillis) {
    this(startMillis, endMillis, stepMillis, LongUnaryOperator.identity());
  }

  long steps() {
    return (endMillis - startMillis) / stepMillis + 1;
  }

  /** Returns the end in the time of the series, which need not fall on a step. */
  long seriesEndMillis() {
    return clock.applyAsLong(endMillis);
  }

  long millisAt(int step) {
    return startMillis + step * stepMillis;
  }
}
