package dev.skew.observe.telemetry;

import java.util.List;

/** A source of series for queries, such as a store, a recording or a file. */
public interface SeriesSource {

  /**
   * Returns the series that satisfy all matchers and may have samples in a time range, sorted by
   * labels.
   *
   * @param fromMillis since the epoch, inclusive
   * @param toMillis since the epoch, inclusive
   */
  List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis);
}
