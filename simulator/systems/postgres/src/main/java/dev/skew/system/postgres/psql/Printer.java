package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.WorkMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats results as psql does, with the options of {@code \pset}. */
final class Printer {

  enum Format {
    ALIGNED,
    UNALIGNED,
    CSV
  }

  private static final int TAB_WIDTH = 8;

  Format format = Format.ALIGNED;
  boolean isExpanded;
  boolean isTuplesOnly;
  boolean hasFooter = true;
  String fieldSeparator = "|";
  String recordSeparator = "\n";
  String nullText = "";

  /**
   * @param footer replaces the row count unless it is empty
   */
  String print(Result result, boolean expanded, String footer) {
    List<String> names = result.columns().stream().map(Result.Column::name).toList();
    List<List<String>> rows = new ArrayList<>();
    for (List<@Nullable String> row : result.rows()) {
      requirePrintable((rows.size() + 1L) * row.size() * longestOption());
      List<String> cells = new ArrayList<>();
      for (String cell : row) {
        cells.add(cell == null ? nullText : cell);
      }
      rows.add(cells);
    }
    String count = "(" + rows.size() + (rows.size() == 1 ? " row)" : " rows)");
    boolean isCounted = hasFooter && (!expanded || (rows.isEmpty() && format == Format.ALIGNED));
    String defaultFooter = isCounted ? count : "";
    String shownFooter = footer.isEmpty() ? defaultFooter : footer;
    String end = isTuplesOnly ? "" : shownFooter;
    String title = isTuplesOnly ? "" : result.title();
    return switch (format) {
      case CSV -> delimited(names, rows, expanded, "", "");
      case UNALIGNED -> delimited(names, rows, expanded, title, end);
      case ALIGNED ->
          (expanded ? records(title, names, rows) : table(title, result.columns(), rows))
              + (end.isEmpty() ? "" : end + "\n")
              + "\n";
    };
  }

  private int longestOption() {
    return Math.max(nullText.length(), fieldSeparator.length() + recordSeparator.length());
  }

  private String delimited(
      List<String> names, List<List<String>> rows, boolean expanded, String title, String end) {
    List<String> lines = new ArrayList<>(title.isEmpty() ? List.of() : List.of(title));
    if (!expanded && !isTuplesOnly) {
      lines.add(fields(names));
    }
    for (List<String> row : rows) {
      if (!expanded) {
        lines.add(fields(row));
        continue;
      }
      if (!lines.isEmpty() && format == Format.UNALIGNED) {
        lines.add("");
      }
      for (int i = 0; i < names.size(); i++) {
        lines.add(fields(List.of(names.get(i), row.get(i))));
      }
    }
    if (!end.isEmpty()) {
      lines.add(end);
    }
    return lines.isEmpty()
        ? ""
        : String.join(format == Format.CSV ? "\n" : recordSeparator, lines) + "\n";
  }

  private String fields(List<String> values) {
    return format == Format.CSV
        ? values.stream().map(Printer::csv).collect(Collectors.joining(","))
        : String.join(fieldSeparator, values);
  }

  private static String csv(String value) {
    return value.chars().anyMatch(each -> ",\"\r\n".indexOf(each) >= 0)
        ? '"' + value.replace("\"", "\"\"") + '"'
        : value;
  }

  private String table(String title, List<Result.Column> columns, List<List<String>> rows) {
    int[] widths = columns.stream().mapToInt(column -> width(column.name())).toArray();
    for (List<String> row : rows) {
      Arrays.setAll(widths, i -> Math.max(widths[i], width(row.get(i))));
    }
    List<String> header = new ArrayList<>();
    List<String> rule = new ArrayList<>();
    for (int i = 0; i < widths.length; i++) {
      String name = String.join(" ", lines(columns.get(i).name()));
      header.add(padded(centered(name, widths[i] + 2), widths[i] + 2));
      rule.add("-".repeat(widths[i] + 2));
    }
    StringBuilder out = new StringBuilder();
    if (!isTuplesOnly) {
      out.append(title.isEmpty() ? "" : centered(title, String.join("+", rule).length()) + "\n");
      out.append(String.join("|", header)).append('\n').append(String.join("+", rule)).append('\n');
    }
    rows.forEach(row -> row(out, row, widths, i -> columns.get(i).isNumber(), " "));
    return out.toString();
  }

  private String records(String title, List<String> names, List<List<String>> rows) {
    int[] widths = {
      names.stream().mapToInt(Printer::width).max().orElse(0),
      rows.stream().flatMap(List::stream).mapToInt(Printer::width).max().orElse(0)
    };
    String rule = "-".repeat(widths[0] + 1) + "+" + "-".repeat(widths[1] + 1);
    StringBuilder out = new StringBuilder(title.isEmpty() || rows.isEmpty() ? "" : title + "\n");
    for (int number = 1; number <= rows.size(); number++) {
      String label = isTuplesOnly ? "" : "-[ RECORD " + number + " ]";
      if (!isTuplesOnly || number > 1) {
        out.append(label).append(rule, Math.min(label.length(), rule.length()), rule.length());
        out.append('\n');
      }
      for (int i = 0; i < names.size(); i++) {
        row(out, List.of(names.get(i), rows.get(number - 1).get(i)), widths, column -> false, "");
      }
    }
    return out.toString();
  }

  /** A plus sign marks a value that continues on the next line. */
  private static void row(
      StringBuilder out, List<String> row, int[] widths, IntPredicate isRight, String indent) {
    List<List<String>> cells = row.stream().map(Printer::lines).toList();
    int height = cells.stream().mapToInt(List::size).max().orElse(1);
    for (int line = 0; line < height; line++) {
      for (int i = 0; i < cells.size(); i++) {
        String text = line < cells.get(i).size() ? cells.get(i).get(line) : "";
        boolean continues = line + 1 < cells.get(i).size();
        if (isRight.test(i) && line < cells.get(i).size()) {
          text = " ".repeat(widths[i] - length(text)) + text;
        }
        out.append(i == 0 ? indent : "| ");
        boolean isPadded = continues || i + 1 < cells.size();
        out.append(isPadded ? padded(text, widths[i]) + (continues ? "+" : " ") : text);
        requirePrintable(out.length());
      }
      out.append('\n');
    }
  }

  /** Padding repeats the widest value of a column in every row. */
  private static void requirePrintable(long characters) {
    if (characters > WorkMeter.MAX_CHARACTERS) {
      throw Jump.tooMuchOutput();
    }
  }

  /** The lines of a value, with tabs expanded and other control characters escaped. */
  private static List<String> lines(String value) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (int each : value.codePoints().toArray()) {
      if (each == '\n') {
        lines.add(line.toString());
        line.setLength(0);
      } else if (each == '\t') {
        line.append(" ".repeat(TAB_WIDTH - line.length() % TAB_WIDTH));
      } else if (Character.isISOControl(each)) {
        line.append(each == '\r' ? "\\r" : "\\x%02X".formatted(each));
      } else {
        line.appendCodePoint(each);
      }
    }
    lines.add(line.toString());
    return lines;
  }

  private static int width(String value) {
    return lines(value).stream().mapToInt(Printer::length).max().orElse(0);
  }

  private static int length(String line) {
    return line.codePointCount(0, line.length());
  }

  private static String padded(String line, int width) {
    return line + " ".repeat(Math.max(0, width - length(line)));
  }

  private static String centered(String line, int width) {
    return " ".repeat(Math.max(0, width - length(line)) / 2) + line;
  }
}
