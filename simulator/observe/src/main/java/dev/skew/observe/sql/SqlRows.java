package dev.skew.observe.sql;

import java.io.DataOutputStream;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes a DuckDB result as the body of a reply. */
final class SqlRows {

  /** DuckDB's timestamp format, which omits a zero fraction. */
  private static final DateTimeFormatter TIMESTAMP =
      new DateTimeFormatterBuilder()
          .appendPattern("yyyy-MM-dd HH:mm:ss")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .toFormatter(Locale.ROOT);

  /** Accounts for the object that holds a value in the parent. */
  private static final int BYTES_PER_VALUE = 16;

  private SqlRows() {}

  /**
   * Writes the column names, the column types and the first rows.
   *
   * @return false if they exceed the size of a reply
   */
  static boolean write(ResultSet result, int maxRows, DataOutputStream out)
      throws SQLException, IOException {
    ResultSetMetaData header = result.getMetaData();
    List<String> names = new ArrayList<>();
    List<String> types = new ArrayList<>();
    for (int i = 1; i <= header.getColumnCount(); i++) {
      names.add(header.getColumnName(i));
      types.add(header.getColumnTypeName(i));
    }
    Wire.writeValues(out, names);
    Wire.writeValues(out, types);
    for (long rows = 1; rows <= maxRows && result.next(); rows++) {
      List<@Nullable Object> row = new ArrayList<>();
      for (int i = 1; i <= names.size(); i++) {
        row.add(value(result, i));
      }
      Wire.writeValues(out, row);
      if (out.size() + rows * names.size() * BYTES_PER_VALUE > Wire.MAX_REPLY_BYTES) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable Object value(ResultSet result, int column) throws SQLException {
    Object value = result.getObject(column);
    return value instanceof java.sql.Timestamp
        ? TIMESTAMP.format(result.getObject(column, LocalDateTime.class))
        : value;
  }
}
