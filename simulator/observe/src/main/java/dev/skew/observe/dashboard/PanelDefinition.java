package dev.skew.observe.dashboard;

import dev.skew.kernel.Checks;
import java.util.List;

/**
 * A panel as its file describes it.
 *
 * @param isOptional whether it is omitted if it has no rows
 * @param subjects for {@link Type#WINDOWS}, a query for the series that get rows
 */
record PanelDefinition(
    String id,
    String title,
    Type type,
    String target,
    boolean isOptional,
    String subjects,
    List<Query> queries) {

  /** How {@link PanelEvaluator} turns the results of the queries into rows. */
  enum Type {
    FIGURES,
    BARS,
    LIST,
    TABLE,
    HEATMAP,
    MATRIX,
    WINDOWS,
    CHANGES,
    LATENCY_DISTRIBUTION,
    TIMEOUT_SUMMARY,
    TIMEOUT_OUTCOMES,
    TIMEOUT_LADDER,
    CIRCUIT_BREAKERS
  }

  /** What a query supplies to a panel whose rows {@link CallRows} computes. */
  enum Input {
    /** The query is shown as it is. */
    NONE,
    BUCKETS,
    LATE,
    NEVER,
    WITHIN_TIMEOUT,
    SUCCESS_RATE,
    CONFIGURED_TIMEOUT,
    RECOMMENDED_TIMEOUT,
    FAILURE_RATE,
    BREAKER_STATES
  }

  /** The only query that supplies an input. */
  Query query(Input input) {
    List<Query> found = queries.stream().filter(each -> each.input() == input).toList();
    Checks.check(found.size() == 1, "panel %s has %d queries for %s", id, found.size(), input);
    return found.get(0);
  }

  /** The index of an input's row or column, in a panel that has one for each query. */
  int indexOf(Input input) {
    return queries.indexOf(query(input));
  }

  /**
   * A query with all fragments expanded.
   *
   * @param row the {@link NameTemplate} for the row of each series
   * @param window for {@link Type#WINDOWS}, how much data it needs
   * @param formerly the text under which earlier releases stored its value; may be empty
   */
  record Query(
      String title,
      String row,
      Unit unit,
      Limits limits,
      String text,
      String window,
      String formerly,
      Input input) {

    Query withText(String other) {
      return new Query(title, row, unit, limits, other, window, formerly, input);
    }
  }
}
