package dev.skew.observe.dashboard;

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
      String formerly) {

    Query withText(String other) {
      return new Query(title, row, unit, limits, other, window, formerly);
    }
  }
}
