package dev.skew.system.store;

import dev.skew.system.store.CqlStatement.Column;
import dev.skew.system.store.CqlStatement.Plain;
import dev.skew.system.store.CqlStatement.RowName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses the part of CQL that writes and reads one row of a table of keys and values. */
record CqlParser(CqlTokens tokens) {

  CqlStatement parse() throws CqlException {
    String verb = tokens.word();
    if (verb.equals("truncate")
        || (verb.equals("drop") && (tokens.accept("table") || tokens.accept("keyspace")))) {
      return new CqlStatement.Destroy(upperCase(verb));
    }
    CqlStatement statement =
        switch (verb) {
          case "select" -> select();
          case "insert" -> insert();
          case "update" -> update();
          case "delete" -> delete();
          case "consistency" -> consistency();
          case "use" -> new CqlStatement.Use(tokens.word());
          case "describe", "desc" -> describe();
          case "help" -> Plain.HELP;
          case "exit", "quit" -> Plain.EXIT;
          default -> throw CqlException.unsupported(upperCase(verb));
        };
    rejectClauses("if", "limit", "allow", "and");
    tokens.expectEnd();
    return statement;
  }

  private CqlStatement select() throws CqlException {
    List<Column> columns = new ArrayList<>();
    if (tokens.accept("*")) {
      columns.addAll(List.of(Column.KEY, Column.VALUE));
    } else {
      do {
        columns.add(selector());
      } while (tokens.accept(","));
    }
    tokens.expect("from");
    return new CqlStatement.Select(where(keyspaceOfTable()), columns);
  }

  private Column selector() throws CqlException {
    String name = tokens.word();
    if (!tokens.accept("(")) {
      return column(name);
    }
    if (!name.equals("writetime")) {
      throw CqlException.unsupported("the function " + name);
    }
    if (column(tokens.word()) == Column.KEY) {
      throw CqlException.invalid("Cannot use selection function writeTime on PRIMARY KEY part key");
    }
    tokens.expect(")");
    return Column.WRITETIME;
  }

  private CqlStatement insert() throws CqlException {
    tokens.expect("into");
    String keyspace = keyspaceOfTable();
    Map<Column, String> row = valuesOf(columnList());
    String key = row.get(Column.KEY);
    String value = row.get(Column.VALUE);
    if (key == null) {
      throw CqlException.invalid("Some partition key parts are missing: key");
    }
    if (value == null) {
      throw CqlException.unsupported("a row without a value");
    }
    return new CqlStatement.Write(new RowName(keyspace, key), Optional.of(value), timestamp());
  }

  private List<Column> columnList() throws CqlException {
    List<Column> columns = new ArrayList<>();
    tokens.expect("(");
    do {
      columns.add(column(tokens.word()));
    } while (tokens.accept(","));
    tokens.expect(")");
    return columns;
  }

  private Map<Column, String> valuesOf(List<Column> columns) throws CqlException {
    Map<Column, String> row = new EnumMap<>(Column.class);
    tokens.expect("values");
    tokens.expect("(");
    for (Column column : columns) {
      if (!row.isEmpty()) {
        tokens.expect(",");
      }
      if (row.put(column, tokens.string()) != null) {
        throw CqlException.invalid("The column names contains duplicates");
      }
    }
    tokens.expect(")");
    return row;
  }

  private CqlStatement update() throws CqlException {
    String keyspace = keyspaceOfTable();
    OptionalLong timestamp = timestamp();
    tokens.expect("set");
    if (column(tokens.word()) == Column.KEY) {
      throw CqlException.invalid("PRIMARY KEY part key found in SET part");
    }
    tokens.expect("=");
    String value = tokens.string();
    return new CqlStatement.Write(where(keyspace), Optional.of(value), timestamp);
  }

  private CqlStatement delete() throws CqlException {
    tokens.expect("from");
    String keyspace = keyspaceOfTable();
    OptionalLong timestamp = timestamp();
    return new CqlStatement.Write(where(keyspace), Optional.empty(), timestamp);
  }

  private CqlStatement consistency() throws CqlException {
    if (tokens.isAtEnd()) {
      return new CqlStatement.Consistency(Optional.empty());
    }
    for (ConsistencyLevel level : ConsistencyLevel.values()) {
      if (tokens.accept(level.label())) {
        return new CqlStatement.Consistency(Optional.of(level));
      }
    }
    throw CqlException.unsupported("the consistency level " + upperCase(tokens.word()));
  }

  private CqlStatement describe() throws CqlException {
    if (!tokens.accept("keyspaces")) {
      throw CqlException.unsupported("DESCRIBE of anything but KEYSPACES");
    }
    return Plain.DESCRIBE_KEYSPACES;
  }

  /** Reads {@code [KEYSPACE.]data}, and returns the keyspace or the empty name. */
  private String keyspaceOfTable() throws CqlException {
    String first = tokens.word();
    boolean isQualified = tokens.accept(".");
    String table = isQualified ? tokens.word() : first;
    if (isQualified && first.matches("system(_\\w+)?")) {
      throw CqlException.unsupported("the keyspace " + first);
    }
    if (!table.equals(NodetoolSession.TABLE)) {
      throw CqlException.invalid(
          "table %s does not exist; each keyspace has the one table %s"
              .formatted(table, NodetoolSession.TABLE));
    }
    return isQualified ? first : "";
  }

  private RowName where(String keyspace) throws CqlException {
    if (!tokens.accept("where") || column(tokens.word()) != Column.KEY || !tokens.accept("=")) {
      throw CqlException.unsupported("a statement without WHERE key = 'KEY'");
    }
    return new RowName(keyspace, tokens.string());
  }

  private OptionalLong timestamp() throws CqlException {
    if (!tokens.accept("using")) {
      return OptionalLong.empty();
    }
    rejectClauses("ttl");
    tokens.expect("timestamp");
    String digits = tokens.word();
    long micros = digits.matches("[0-9]{1,16}") ? Long.parseLong(digits) : 0;
    if (micros == 0 || micros > KeyAction.MAX_TIMESTAMP_MICROS) {
      throw CqlException.unsupported("the timestamp " + digits);
    }
    return OptionalLong.of(micros);
  }

  private void rejectClauses(String... keywords) throws CqlException {
    for (String keyword : keywords) {
      if (tokens.accept(keyword)) {
        throw CqlException.unsupported(upperCase(keyword));
      }
    }
  }

  private static Column column(String name) throws CqlException {
    return switch (name) {
      case "key" -> Column.KEY;
      case "value" -> Column.VALUE;
      default -> throw CqlException.invalid("Undefined column name " + name);
    };
  }

  private static String upperCase(String word) {
    return word.toUpperCase(Locale.ROOT);
  }
}
