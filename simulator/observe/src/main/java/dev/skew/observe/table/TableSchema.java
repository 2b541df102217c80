package dev.skew.observe.table;

import java.util.List;

/**
 * The name and columns of a table.
 *
 * @param about a one-sentence description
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
   * @param about a description of its values, with their unit
   */
  public record Column(String name, Type type, String about) {}

  /** The type of a column. */
  public enum Type {
    TEXT,
    /** An integer. */
    NUMBER,
    REAL,
    FLAG,
    /** A UTC timestamp with microsecond precision. */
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
