package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.observe.exposition.SeriesText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.sheet.SheetTable.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells which series the cells of a table belong to. Either each header names one, or each row
 * does, with columns for the name, the labels and the value.
 */
final class SeriesColumns {
  private static final Pattern VALUE_HEADER = Pattern.compile("(?i)value( #\\w+)?");
  private static final List<String> NAME_HEADERS = List.of(Labels.NAME, "series", "metric");

  /** A column of values, and the column of their times. */
  record Column(int index, int timeIndex) {}

  private final SheetTable table;
  private final List<Column> values = new ArrayList<>();
  private final List<Integer> labelColumns = new ArrayList<>();
  private final Map<String, Labels> parsedNames = new HashMap<>(); // never iterated

  /** Negative if the headers name the series. */
  private final int nameColumn;

  /** Throws an {@link IllegalArgumentException} if the headers do not tell the series apart. */
  SeriesColumns(SheetTable table) {
    this.table = table;
    List<String> keys = table.headers().stream().map(SheetTable::key).toList();
    this.nameColumn =
        NAME_HEADERS.stream().mapToInt(keys::indexOf).filter(i -> i >= 0).findFirst().orElse(-1);
    for (int i = 0; i < keys.size(); i++) {
      Role role = table.roles().get(i);
      boolean isRowNumber = i == 0 && keys.get(i).isEmpty();
      if (role == Role.TIME || role == Role.DATE || i == nameColumn || isRowNumber) {
        continue;
      }
      if (nameColumn < 0 || VALUE_HEADER.matcher(table.headers().get(i)).matches()) {
        values.add(new Column(i, table.timeColumn(i)));
      } else if (!keys.get(i).isEmpty()) {
        labelColumns.add(i);
      }
    }
    if (nameColumn < 0) {
      requireDistinctSeries();
    } else if (values.isEmpty()) {
      throw new IllegalArgumentException(
          "no column is called Value; rename the one with the numbers");
    }
  }

  private void requireDistinctSeries() {
    Set<Labels> seen = new HashSet<>();
    for (Column column : values) {
      String header = table.headers().get(column.index());
      if (!header.isEmpty() && !seen.add(parse(header))) {
        throw new IllegalArgumentException(
            "several columns are called "
                + MetricsSheet.quoted(header)
                + "; "
                + SeriesSheet.LEGEND_REMEDY);
      }
    }
  }

  SheetTable table() {
    return table;
  }

  List<Column> values() {
    return values;
  }

  /** Throws an {@link IllegalArgumentException} if no series is named. */
  Labels seriesOf(List<Cell> row, Column column) {
    if (nameColumn < 0) {
      return parse(table.headers().get(column.index()));
    }
    Labels labels = parse(SheetTable.text(row, nameColumn));
    for (int each : labelColumns) {
      String value = SheetTable.text(row, each);
      labels = value.isEmpty() ? labels : labels.with(table.headers().get(each), value);
    }
    return labels;
  }

  private Labels parse(String name) {
    return parsedNames.computeIfAbsent(name, SeriesColumns::requireSeries);
  }

  /** Grafana calls a result without labels "Value". */
  private static Labels requireSeries(String name) {
    Optional<Labels> labels = SeriesText.parse(name);
    if (labels.isEmpty() || name.equals("Value") || name.equals("Time")) {
      throw new IllegalArgumentException(
          MetricsSheet.quoted(name) + " is not the name of a series; " + SeriesSheet.LEGEND_REMEDY);
    }
    return labels.get();
  }
}
