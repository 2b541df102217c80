package dev.skew.observe.sql;

import dev.skew.observe.sql.SqlAnswer.Column;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Handles {@code SHOW TABLES} and {@code DESCRIBE} for the operational tables. */
record CatalogStatements(List<Table> tables) {

  private static final Pattern SHOW_TABLES = statement("show\\s+(full\\s+)?tables");
  private static final Pattern DESCRIBE =
      statement("(?:describe|desc|show\\s+columns\\s+from)\\s+[\"`]?(\\w+)[\"`]?");

  private static Pattern statement(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  /** Returns the result if the statement needs only table and column metadata. */
  Optional<SqlAnswer> execute(String statement) {
    if (SHOW_TABLES.matcher(statement).matches()) {
      return Optional.of(listOfTables());
    }
    Matcher describe = DESCRIBE.matcher(statement);
    if (!describe.matches()) {
      return Optional.empty();
    }
    String name = describe.group(1);
    return tables.stream()
        .map(Table::schema)
        .filter(schema -> schema.name().equalsIgnoreCase(name))
        .findFirst()
        .map(CatalogStatements::columnsOf);
  }

  private SqlAnswer listOfTables() {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (Table table : tables) {
      rows.add(List.of(table.schema().name(), table.schema().about()));
    }
    return texts(List.of("Tables_in_skew", "Comment"), rows);
  }

  private static SqlAnswer columnsOf(TableSchema schema) {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (TableSchema.Column column : schema.columns()) {
      rows.add(List.of(column.name(), DuckDb.type(column.type()), "YES", column.about()));
    }
    return texts(List.of("Field", "Type", "Null", "Comment"), rows);
  }

  private static SqlAnswer texts(List<String> names, List<List<@Nullable Object>> rows) {
    return new SqlAnswer(
        names.stream().map(name -> new Column(name, "VARCHAR")).toList(),
        rows,
        /* isCut= */ false,
        /* isVertical= */ false,
        List.of());
  }
}
