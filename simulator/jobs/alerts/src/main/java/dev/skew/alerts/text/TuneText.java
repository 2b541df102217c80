package dev.skew.alerts.text;

import static dev.skew.alerts.text.Printer.printable;

import dev.skew.alerts.report.FaultResponse;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.report.TuneSection;
import dev.skew.alerts.report.TuneSections;
import dev.skew.alerts.report.TuneSummary;
import dev.skew.kernel.text.Paint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Lays out a tuning report. Prose wraps on a terminal only, so that logs can be searched. */
public record TuneText(Printer printer) {

  private static final int DEFAULT_MATRIX_WIDTH = 100;
  private static final int MIN_WRAPPED_WIDTH = 20;

  public void write(TuneReport report, TuneSections content) {
    printer.println(printer.paint(Paint.STRONG, printable(report.title())));
    TuneSummary.of(report).forEach(line -> wrap("", line, 0));
    content.answer().forEach(this::write);
    matrix(content.matrices());
    content.evidence().forEach(this::write);
  }

  private void matrix(Map<String, List<FaultResponse>> matrices) {
    int matrixWidth = printer.isTerminal() ? printer.columns() : DEFAULT_MATRIX_WIDTH;
    matrices.forEach(
        (name, rows) -> {
          if (FaultResponse.alertsOf(rows).isEmpty()) {
            return; // the list of faults that do not page says as much
          }
          title("Faults and alerts: " + name);
          new TuneMatrix(rows)
              .lines(matrixWidth - 2)
              .forEach(line -> printer.println(printable("  " + line).stripTrailing()));
        });
    if (matrices.values().stream().anyMatch(rows -> !FaultResponse.alertsOf(rows).isEmpty())) {
      printer.println();
      TuneMatrix.LEGEND.forEach(line -> wrap("  ", line, 2));
    }
  }

  public void write(TuneSection section) {
    title(section.title());
    if (!section.rows().isEmpty()) {
      table(section);
    }
    section.paragraphs().forEach(line -> wrap("  ", line, line.startsWith(" ") ? 6 : 4));
    section.code().forEach(line -> printer.println("  " + printable(line)));
  }

  private void title(String title) {
    printer.paragraph(printer.paint(Paint.STRONG, title));
  }

  private void table(TuneSection section) {
    List<List<String>> rows = new ArrayList<>(section.rows());
    if (!section.columns().isEmpty()) {
      rows.add(0, section.columns());
    }
    int last = rows.get(0).size() - 1;
    int[] widths = new int[last];
    Arrays.setAll(widths, i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0));
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder("  ");
      for (int i = 0; i < last; i++) {
        line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
      }
      int start = line.length();
      wrap("", line + row.get(last), width() - start < MIN_WRAPPED_WIDTH ? 6 : start);
    }
  }

  /** Breaks at spaces; a word that is longer than a line stays whole. */
  private void wrap(String prefix, String text, int indent) {
    int width = width();
    String rest = printable(prefix + text).stripTrailing();
    while (rest.length() > width) {
      int space = rest.lastIndexOf(' ', width);
      int end = space > indent ? space : rest.indexOf(' ', Math.max(width, indent + 1));
      if (end < 0) {
        break;
      }
      printer.println(painted(rest.substring(0, end).stripTrailing()));
      rest = " ".repeat(indent) + rest.substring(end).strip();
    }
    printer.println(painted(rest));
  }

  private String painted(String line) {
    return line.replace(": met,", ": " + printer.paint(Paint.GOOD, "met") + ",")
        .replace(": not met,", ": " + printer.paint(Paint.BAD, "not met") + ",");
  }

  private int width() {
    return printer.isTerminal() ? printer.columns() : Integer.MAX_VALUE;
  }
}
