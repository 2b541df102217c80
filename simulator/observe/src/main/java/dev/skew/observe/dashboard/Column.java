package dev.skew.observe.dashboard;

/** A column of a table, whose query has one series for each row. */
record Column(String title, Unit unit, Limits limits, String query) {

  /** A column without thresholds. */
  Column(String title, Unit unit, String query) {
    this(title, unit, Limits.NONE, query);
  }
}
