package dev.skew.observe.dashboard;

import java.util.List;

/**
 * A titled table of figures, with a rendering hint.
 *
 * @param id unique in its dashboard, and stable across releases
 * @param target describes the desired values; may be empty
 * @param columns the column names; empty if each row has one unnamed figure
 */
public record Panel(
    String id, String title, Form form, String target, List<String> columns, List<Row> rows) {

  /** The visualization of a panel. */
  public enum Form {
    /** Single values in large type. */
    FIGURES,
    /** A bar for each row. */
    BARS,
    /** Rows and columns of numbers. */
    TABLE,
    /** A grid of colors with one column per time. */
    HEATMAP
  }

  public Panel {
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
  }

  /** A panel with an empty id. */
  public Panel(String title, Form form, String target, List<String> columns, List<Row> rows) {
    this("", title, form, target, columns, rows);
  }

  public Severity severity() {
    return rows.stream().map(Row::severity).reduce(Severity.NONE, Severity::worse);
  }
}
