package dev.skew.runs.document;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Rows of equal length.
 *
 * @param columns the headings; empty for a table without any
 * @param rightAligned the indexes of the columns that a terminal aligns to the right
 */
public record Table(
    List<String> columns, List<Row> rows, Wrapping wrapping, Set<Integer> rightAligned)
    implements Block {

  /** Which cells a terminal wraps. */
  public enum Wrapping {
    LAST_COLUMN,
    /** Each row and each note stays on one line, so that scripts can read it. */
    NONE,
    /** Wraps every column, for texts that are compared side by side. */
    EVERY_COLUMN
  }

  /**
   * A row of cells.
   *
   * @param id the target of links to the row; may be empty
   * @param notes lines below the row that span all columns
   */
  public record Row(List<Text> cells, String id, List<Text> notes) {
    public Row {
      cells = List.copyOf(cells);
      notes = List.copyOf(notes);
    }

    public Row(List<Text> cells) {
      this(cells, "", List.of());
    }

    public static Row of(Text... cells) {
      return new Row(List.of(cells));
    }

    public static Row of(String... cells) {
      return new Row(Text.all(List.of(cells)));
    }

    /** Leaves out empty notes. */
    public Row withNotes(List<Text> lines) {
      return new Row(cells, id, lines.stream().filter(each -> !each.isEmpty()).toList());
    }
  }

  public Table {
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
    rightAligned = Set.copyOf(rightAligned);
    for (Row row : rows) {
      int width = columns.isEmpty() ? rows.get(0).cells().size() : columns.size();
      if (row.cells().size() != width) {
        throw new IllegalArgumentException(
            "a row must have " + width + " cells, got " + row.cells().size());
      }
    }
  }

  public Table(List<String> columns, List<Row> rows) {
    this(columns, rows, Wrapping.LAST_COLUMN, Set.of());
  }

  /** A table with a row for each value. */
  public static <T> Table of(List<String> columns, Collection<T> values, Function<T, Row> row) {
    return new Table(columns, values.stream().map(row).toList());
  }

  public Table unwrapped() {
    return new Table(columns, rows, Wrapping.NONE, rightAligned);
  }

  public Table sideBySide() {
    return new Table(columns, rows, Wrapping.EVERY_COLUMN, rightAligned);
  }

  public Table alignedRight(Integer... indexes) {
    return new Table(columns, rows, wrapping, Set.of(indexes));
  }

  int width() {
    return rows.get(0).cells().size();
  }

  @Override
  public boolean isEmpty() {
    return rows.isEmpty();
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onTable(this);
  }
}
