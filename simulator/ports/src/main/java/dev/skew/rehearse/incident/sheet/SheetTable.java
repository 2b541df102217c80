package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A header and its rows. Grafana writes one after the other if series are not joined.
 *
 * @param roles the roles, by column
 */
record SheetTable(List<String> headers, List<Role> roles, List<List<Cell>> rows) {
  static final int MAX_TITLE_ROWS = 30;
  private static final int SAMPLED_ROWS = 1000;

  /** What the cells of a column are. */
  enum Role {
    TIME,
    /** The date of the time column after it. */
    DATE,
    /** Tells series apart. */
    LABEL,
    VALUE,
    TEXT,
    EMPTY
  }

  /** The tables of a file. There are none unless a header is followed by a row with a time. */
  static List<SheetTable> of(List<List<Cell>> records) {
    List<List<Cell>> rows = filled(records);
    int start = 0;
    while (start + 1 < rows.size() && !isHeader(rows.get(start), rows.get(start + 1))) {
      if (++start > MAX_TITLE_ROWS) {
        return List.of();
      }
    }
    List<SheetTable> tables = new ArrayList<>();
    for (int end = start + 1; end <= rows.size() && start + 1 < rows.size(); end++) {
      if (end == rows.size() || repeatsTime(rows.get(start), rows.get(end))) {
        tables.add(of(headers(rows, start), rows.subList(start + 1, end)));
        start = end;
      }
    }
    return tables;
  }

  static List<List<Cell>> filled(List<List<Cell>> rows) {
    return rows.stream()
        .filter(row -> row.stream().anyMatch(cell -> !cell.text().isBlank()))
        .toList();
  }

  static boolean isHeader(List<Cell> row, List<Cell> next) {
    return (hasNames(row) || (row.size() > 1 && namesTime(text(row, 0))))
        && row.stream().noneMatch(cell -> isTime(cell.text()))
        && IntStream.range(0, row.size())
            .anyMatch(i -> isTimeColumn(i, text(row, i), text(next, i)));
  }

  static boolean repeatsTime(List<Cell> header, List<Cell> row) {
    return IntStream.range(0, Math.min(3, header.size()))
        .anyMatch(i -> text(row, i).equals(text(header, i)) && namesTime(text(row, i)));
  }

  private static boolean isTime(String cell) {
    return cell.length() < 64 && Timestamp.parse(cell).isPresent();
  }

  private static boolean namesTime(String header) {
    return SheetWords.is(
        key(header.replaceFirst("[ _]?([(\\[].*|UTC|utc)$", "")).replace('_', ' '), "time");
  }

  /** A number of bytes can look like Unix time, so only the first column needs no such header. */
  private static boolean isTimeColumn(int column, String header, String cell) {
    return isTime(cell) && (column == 0 || namesTime(header) || cell.contains(":"));
  }

  private static boolean hasNames(List<Cell> row) {
    return row.stream().skip(1).anyMatch(cell -> !cell.text().isBlank());
  }

  /** Joins the rows of a header. An upper one can name the services, or have merged cells. */
  private static List<String> headers(List<List<Cell>> rows, int index) {
    List<String> names = rows.get(index).stream().map(cell -> cell.text().strip()).toList();
    for (int i = index - 1; i >= 0 && continues(rows.get(i), names); i--) {
      List<Cell> above = rows.get(i);
      boolean isService = SheetWords.is(key(text(above, 0)), "service");
      List<String> joined = new ArrayList<>(List.of((text(above, 0) + " " + names.get(0)).strip()));
      String name = "";
      for (int column = 1; column < Math.max(names.size(), above.size()); column++) {
        name = text(above, column).isEmpty() ? name : text(above, column);
        String below = column < names.size() ? names.get(column) : "";
        joined.add(((isService ? "{app=\"" + name + "\"}" : name) + " " + below).strip());
      }
      names = joined;
    }
    return names;
  }

  /** Whether a row is part of the header below it, and not a title. */
  private static boolean continues(List<Cell> row, List<String> below) {
    List<String> names =
        below.stream()
            .skip(1)
            .filter(each -> !SheetNumbers.isMissing(each) && !namesTime(each))
            .toList();
    boolean isIncomplete =
        names.stream().distinct().count() < names.size()
            || names.stream()
                .allMatch(
                    each -> SheetWords.unit(each.replaceAll("[()\\[\\]]", "").strip()).isPresent());
    boolean isLevel =
        row.size() == below.size()
            && (text(row, 0).isEmpty() || SheetWords.is(key(text(row, 0)), "service", "series"));
    return hasNames(row)
        && row.stream().noneMatch(cell -> isTime(cell.text()))
        && (isIncomplete || isLevel);
  }

  static SheetTable of(List<String> headers, List<List<Cell>> rows) {
    List<Role> roles = new ArrayList<>();
    for (int i = 0; i < headers.size(); i++) {
      int column = i;
      Stream<String> all = rows.stream().map(row -> text(row, column));
      List<String> cells =
          all.filter(cell -> !SheetNumbers.isMissing(cell)).limit(SAMPLED_ROWS).toList();
      roles.add(cells.isEmpty() ? Role.EMPTY : role(column, headers.get(i), cells));
      if (i > 0
          && roles.get(i) == Role.TIME
          && roles.get(i - 1) == Role.TIME
          && Timestamp.parse(cells.get(0)).map(Timestamp::date).isEmpty()) {
        roles.set(i - 1, Role.DATE);
      }
    }
    return new SheetTable(headers, roles, rows);
  }

  private static Role role(int column, String header, List<String> cells) {
    if (isTimeColumn(column, header, cells.get(0))) {
      return Role.TIME;
    }
    boolean isNumeric = 2 * cells.stream().filter(SheetNumbers::isNumber).count() >= cells.size();
    boolean isLabel =
        SheetWords.is(key(header), "code", "detail")
            || (!isNumeric && SheetWords.is(key(header), "service", "series", "unit"));
    if (isLabel) {
      return Role.LABEL;
    }
    return isNumeric ? Role.VALUE : Role.TEXT;
  }

  /** A header as the name of a label. */
  static String key(String header) {
    return header.strip().toLowerCase(Locale.ROOT).replace(' ', '_');
  }

  String key(int column) {
    return key(headers.get(column));
  }

  static String text(List<Cell> row, int column) {
    return column < row.size() ? row.get(column).text().strip() : "";
  }

  /** The time column of a value: the nearest one before it, or else the first. */
  int timeColumn(int column) {
    int before = roles.subList(0, column).lastIndexOf(Role.TIME);
    return before < 0 ? roles.indexOf(Role.TIME) : before;
  }

  /** The time of a row as written, with the cell of a date column. */
  String time(List<Cell> row, int column) {
    boolean hasDate = column > 0 && roles.get(column - 1) == Role.DATE;
    return ((hasDate ? text(row, column - 1) + " " : "") + text(row, column)).strip();
  }

  /** If a header says which column has the times, other columns that look like times are labels. */
  SheetTable withTimesByHeader() {
    List<Integer> times = columns(Role.TIME);
    List<Integer> unnamed = times.stream().filter(i -> !namesTime(headers.get(i))).toList();
    if (unnamed.size() == times.size()) {
      return this;
    }
    List<Role> changed = new ArrayList<>(roles);
    unnamed.forEach(i -> changed.set(i, Role.LABEL));
    return new SheetTable(headers, changed, rows);
  }

  List<Integer> columns(Role role) {
    return IntStream.range(0, roles.size()).filter(i -> roles.get(i) == role).boxed().toList();
  }
}
