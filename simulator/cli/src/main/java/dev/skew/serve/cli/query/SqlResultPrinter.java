package dev.skew.serve.cli.query;

import dev.skew.kernel.text.Paint;
import dev.skew.observe.sql.CsvText;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlAnswer.Column;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.shell.Queries;
import dev.skew.runs.result.SqlJson;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.TableFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints SQL results as a text table, JSON or CSV (RFC 4180). */
record SqlResultPrinter(Console console) {

  void write(SqlAnswer result, TableFormat format) {
    switch (format) {
      case TEXT -> printText(result);
      case JSON -> console.printJson(json -> SqlJson.write(json, result));
      case CSV -> printCsv(result);
    }
  }

  private void printText(SqlAnswer result) {
    if (result.isVertical()) {
      Queries.vertical(result).forEach(line -> console.println(line.stripTrailing()));
    } else {
      printTable(result);
    }
    String rows = Sentences.count(result.rows().size(), "row");
    console.println(console.paint(Paint.FAINT, result.isCut() ? "truncated to " + rows : rows));
    result.hints().forEach(hint -> console.println("hint: " + hint));
  }

  /** Aligns numbers right and other values left. */
  private void printTable(SqlAnswer result) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(result.columns().stream().map(Column::name).toList());
    result.rows().forEach(row -> lines.add(row.stream().map(Queries::shown).toList()));
    List<Integer> widths = new ArrayList<>();
    for (int i = 0; i < result.columns().size(); i++) {
      int column = i;
      widths.add(lines.stream().mapToInt(line -> line.get(column).length()).max().orElse(0));
    }
    for (int i = 0; i < lines.size(); i++) {
      String line = line(lines.get(i), widths, result);
      console.println(i == 0 ? console.paint(Paint.STRONG, line) : line);
    }
  }

  private static String line(List<String> cells, List<Integer> widths, SqlAnswer result) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      int column = i;
      String space = " ".repeat(widths.get(i) - cells.get(i).length());
      boolean isNumber = result.rows().stream().anyMatch(row -> row.get(column) instanceof Number);
      line.append(i == 0 ? "" : "  ");
      line.append(isNumber ? space + cells.get(i) : cells.get(i) + space);
    }
    return line.toString().stripTrailing();
  }

  private void printCsv(SqlAnswer result) {
    printCsvLine(result.columns().stream().map(Column::name).toList());
    result.rows().forEach(this::printCsvLine);
    if (result.isCut()) {
      String rows = Sentences.count(result.rows().size(), "row");
      console.err().println("result truncated to " + rows + "; use --export for the full result");
    }
    result.hints().forEach(hint -> console.err().println("hint: " + hint));
  }

  private void printCsvLine(List<? extends @Nullable Object> values) {
    console.out().print(CsvText.line(values));
  }
}
