package dev.skew.observe.telemetry;

import java.util.List;
import java.util.function.BooleanSupplier;

/** A source of series for queries, such as a store, a recording or a file. */
public interface SeriesSource {

  /**
   * Returns the series that satisfy all matchers and may have samples in a time range, sorted by
   * labels.
   *
   * @param fromMillis the start, since the epoch, inclusive
   * @param toMillis the end, since the epoch, inclusive
   */
  List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis);

  /**
   * Selects the series for a query, which reads their samples next.
   *
   * @param isTimeUp polled by a source that computes its samples; aborts the query if true
   */
  default List<Series> select(
      List<LabelMatcher> matchers, long fromMillis, long toMillis, BooleanSupplier isTimeUp) {
    return select(matchers, fromMillis, toMillis);
  }
}
