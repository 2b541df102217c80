package dev.skew.serve.prometheus;

import java.util.Collection;
import java.util.List;

/** A list truncated to a limit, with a warning if items were dropped. */
record LimitedList<T>(List<T> items, List<String> warnings) {

  /** Prometheus's exact wording, which Grafana recognizes. */
  private static final List<String> TRUNCATED = List.of("results truncated due to limit");

  /**
   * @param limit 0 for no limit
   */
  static <T> LimitedList<T> of(Collection<T> all, int limit) {
    return limit == 0 || all.size() <= limit
        ? new LimitedList<>(List.copyOf(all), List.of())
        : new LimitedList<>(all.stream().limit(limit).toList(), TRUNCATED);
  }
}
