package dev.skew.observe.table;

import java.util.List;

/**
 * What a table holds.
 *
 * @param about a sentence for people
 */
public record TableSchema(String name, String about, List<Column> columns) {

  public TableSchema {
    columns = List.copyOf(columns);
  }

  public static TableSchema of(String name, String about, Column... columns) {
    return new TableSchema(name, about, List.of(columns));
  }

  /**
   * A column.
   *
   * @param about what its values say, with their unit
   */
  public record Column(String name, Type type, String about) {}

  /** What values are. */
  public enum Type {
    TEXT,
    /** Whole. */
    NUMBER,
    REAL,
    FLAG,
    /** A date with its time, UTC, to the microsecond. */
    TIME
  }

  public static Column text(String name, String about) {
    return new Column(name, Type.TEXT, about);
  }

  public static Column number(String name, String about) {
    return new Column(name, Type.NUMBER, about);
  }

  public static Column real(String name, String about) {
    return new Column(name, Type.REAL, about);
  }

  public static Column flag(String name, String about) {
    return new Column(name, Type.FLAG, about);
  }

  public static Column time(String name, String about) {
    return new Column(name, Type.TIME, about);
  }
}
