package dev.skew.serve.cli.query;

import dev.skew.observe.sql.CsvText;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlAnswer.Column;
import dev.skew.rehearse.shell.Queries;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.result.SqlJson;
import dev.skew.serve.result.Words;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the answers of a database as its own client would, as JSON, or as CSV (RFC 4180). */
final class SqlResults {

  private final Console console;
  private final PrintStream out;

  SqlResults(Console console) {
    this.console = console;
    this.out = console.out();
  }

  void write(SqlAnswer answer, AnswerFormat format) {
    switch (format) {
      case TEXT -> text(answer);
      case JSON -> json(answer);
      case CSV -> csv(answer);
    }
  }

  private void text(SqlAnswer answer) {
    if (answer.isVertical()) {
      Queries.vertical(answer).forEach(line -> out.println(line.stripTrailing()));
    } else {
      table(answer);
    }
    String rows = Words.count(answer.rows().size(), "row");
    out.println(console.paint(Console.Paint.FAINT, answer.isCut() ? "truncated to " + rows : rows));
    answer.hints().forEach(hint -> out.println("hint: " + hint));
  }

  /** Numbers to the right, everything else to the left. */
  private void table(SqlAnswer answer) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(answer.columns().stream().map(Column::name).toList());
    answer.rows().forEach(row -> lines.add(row.stream().map(Queries::shown).toList()));
    List<Integer> widths = new ArrayList<>();
    for (int i = 0; i < answer.columns().size(); i++) {
      int column = i;
      widths.add(lines.stream().mapToInt(line -> line.get(column).length()).max().orElse(0));
    }
    for (int i = 0; i < lines.size(); i++) {
      String line = line(lines.get(i), widths, answer);
      out.println(i == 0 ? console.paint(Console.Paint.STRONG, line) : line);
    }
  }

  private static String line(List<String> cells, List<Integer> widths, SqlAnswer answer) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      int column = i;
      String space = " ".repeat(widths.get(i) - cells.get(i).length());
      boolean isNumber = answer.rows().stream().anyMatch(row -> row.get(column) instanceof Number);
      line.append(i == 0 ? "" : "  ");
      line.append(isNumber ? space + cells.get(i) : cells.get(i) + space);
    }
    return line.toString().stripTrailing();
  }

  private void json(SqlAnswer answer) {
    console.printJson(json -> SqlJson.write(json, answer));
  }

  private void csv(SqlAnswer answer) {
    csvLine(answer.columns().stream().map(Column::name).toList());
    answer.rows().forEach(this::csvLine);
    if (answer.isCut()) {
      String rows = Words.count(answer.rows().size(), "row");
      console.err().println("result truncated to " + rows + "; use --export for the full result");
    }
    answer.hints().forEach(hint -> console.err().println("hint: " + hint));
  }

  private void csvLine(List<? extends @Nullable Object> values) {
    out.print(values.stream().map(SqlResults::csvValue).collect(Collectors.joining(",")) + "\r\n");
  }

  private static String csvValue(@Nullable Object value) {
    String text = value == null ? "" : value.toString();
    if (!(value instanceof Number)) {
      text = CsvText.escape(text);
    }
    boolean isPlain = text.chars().noneMatch(each -> ",\"\r\n".indexOf(each) >= 0);
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}
