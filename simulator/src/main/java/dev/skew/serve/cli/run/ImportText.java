package dev.skew.serve.cli.run;

import dev.skew.rehearse.incident.Reenactment;
import dev.skew.rehearse.incident.Reenactment.Moment;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Row.Measured;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.simulation.Report;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.serve.result.Words;
import dev.skew.world.fault.Quantities;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** An incident's timeline for people, alone or with a run beside it. */
final class ImportText {

  /** Characters of each of the two columns. */
  private static final int COLUMN = 46;

  private final Console console;
  private final PrintStream out;

  ImportText(Console console) {
    this.console = console;
    this.out = console.out();
  }

  void write(Timeline timeline) {
    Instant first = timeline.rows().get(0).datetime();
    String name = timeline.incident().isEmpty() ? "incident" : timeline.incident();
    out.println(
        console.paint(Paint.STRONG, name)
            + ", "
            + Words.count(timeline.rows().size(), "row")
            + (first == null ? "" : " from " + first));
    for (Row each : timeline.rows()) {
      out.printf(
          "%14s  %-10s %-12s %s%n",
          clock(each.offsetNanos()), each.kind(), each.actor(), said(each));
    }
    out.println();
  }

  void write(Report report, Reenactment both) {
    line("", "incident", "simulation", "deviation");
    for (Moment each : both.moments()) {
      Row row = each.row();
      Double deviation = each.deviation();
      List<String> left = wrapped(row == null ? "" : said(row));
      List<String> right = wrapped(each.shown());
      for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
        line(
            i == 0 ? clock(each.atNanos()) : "",
            i < left.size() ? left.get(i) : "",
            i < right.size() ? right.get(i) : "",
            i == 0 && deviation != null ? signed(deviation) : "");
      }
    }
    out.println();
    out.printf(
        "%s, seed %d, trace hash %s%n", report.scenario(), report.seed(), report.traceHash());
  }

  private void line(String at, String left, String right, String deviation) {
    out.println("%14s  %-46s  %-46s  %s".formatted(at, left, right, deviation).stripTrailing());
  }

  private static String said(Row row) {
    List<String> parts = new ArrayList<>(List.of(row.message(), row.fault()));
    Measured measured = row.measured();
    if (measured != null) {
      parts.add(measured.expression() + " is " + Quantities.number(measured.value()));
    }
    parts.removeIf(String::isEmpty);
    return String.join(": ", parts).replaceAll("\\p{Cc}+", " ");
  }

  private static String signed(double deviation) {
    return deviation == 0 ? "none" : (deviation > 0 ? "+" : "") + Quantities.number(deviation);
  }

  private static String clock(long nanos) {
    return (nanos < 0 ? "-" : "") + Words.clock(Math.abs(nanos));
  }

  /** At least one line; a word that is longer than a line has one of its own. */
  private static List<String> wrapped(String text) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : text.split("\\s+", -1)) {
      if (line.length() > 0 && line.length() + 1 + word.length() > COLUMN) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.length() == 0 ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
