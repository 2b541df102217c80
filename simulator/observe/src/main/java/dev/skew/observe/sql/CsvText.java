package dev.skew.observe.sql;

import dev.skew.observe.sql.SqlAnswer.Column;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps spreadsheets from evaluating text in CSV output, by prefixing it with an apostrophe. */
public final class CsvText {

  /** Valid in both Java and DuckDB. Some importers trim leading spaces. */
  private static final Pattern FORMULA = Pattern.compile("^ *[-=+@\\t\\r\\n]");

  private static final Pattern NUMERIC_TYPE =
      Pattern.compile(
          "U?((TINY|SMALL|BIG|HUGE)INT|INTEGER)|VARINT|BIGNUM|FLOAT|DOUBLE|DECIMAL\\([\\d, ]+\\)");

  private CsvText() {}

  /** Escapes a header or a text value. CSV quoting is left to the caller. */
  public static String escape(String text) {
    return FORMULA.matcher(text).find() ? "'" + text : text;
  }

  /** One record of RFC 4180, with its line break. All values but numbers are escaped. */
  public static String line(List<? extends @Nullable Object> values) {
    return values.stream().map(CsvText::field).collect(Collectors.joining(",", "", "\r\n"));
  }

  private static String field(@Nullable Object value) {
    String text = value == null ? "" : value.toString();
    if (!(value instanceof Number)) {
      text = escape(text);
    }
    boolean isPlain = text.chars().noneMatch(each -> ",\"\r\n".indexOf(each) >= 0);
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }

  /** A select list that escapes all column names and all values that are not numbers. */
  static String selectList(List<Column> columns) {
    StringJoiner list = new StringJoiner(", ");
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      String value = "#" + (i + 1);
      if (!NUMERIC_TYPE.matcher(column.type()).matches()) {
        value =
            "regexp_replace(CAST(%s AS VARCHAR), %s, '''\\0')"
                .formatted(value, DuckDb.literal(FORMULA.pattern()));
      }
      list.add(value + " AS \"" + escape(column.name()).replace("\"", "\"\"") + '"');
    }
    return list.toString();
  }
}
