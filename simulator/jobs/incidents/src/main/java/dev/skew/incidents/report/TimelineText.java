package dev.skew.incidents.report;

import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.incident.FactBasis;
import dev.skew.rehearse.incident.IncidentComparison;
import dev.skew.rehearse.incident.IncidentComparison.Entry;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.fault.Quantities;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints an incident's timeline, alone or compared with a run. */
public record TimelineText(TextOutput out) {

  /** The width of each of the two columns, in characters. */
  private static final int COLUMN_WIDTH = 46;

  public void write(Timeline timeline) {
    Instant first = timeline.rows().get(0).datetime();
    String name = timeline.incident().isEmpty() ? "incident" : timeline.incident();
    out.println(
        out.emphasize(Paint.STRONG, name)
            + ", "
            + Sentences.count(timeline.rows().size(), "row")
            + (first == null ? "" : " from " + first));
    for (Row each : timeline.rows()) {
      out.println(
          "%14s  %-10s %-12s %s"
              .formatted(clock(each.offsetNanos()), each.kind(), each.actor(), describe(each)));
    }
    out.println("");
  }

  void write(IncidentComparison comparison) {
    line("", "incident", "simulation", "deviation");
    for (Entry each : comparison.entries()) {
      Row row = each.row();
      Double deviation = each.deviation();
      List<String> left = wrap(row == null ? "" : describe(row));
      List<String> right = wrap(each.simulated());
      for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
        line(
            i == 0 ? clock(each.atNanos()) : "",
            i < left.size() ? left.get(i) : "",
            i < right.size() ? right.get(i) : "",
            i == 0 && deviation != null ? signed(deviation) : "");
      }
    }
  }

  void write(ReplayCheck check) {

    String layout = "  %-5s  %-16s  %-24s  %-10s  %s";
    if (!check.rows().isEmpty()) {
      out.paragraph(layout.formatted("", "recorded", "replayed", "tolerance", "").stripTrailing());
    }
    for (ReplayCheck.Comparison row : check.rows()) {
      Boolean agrees = row.agrees();
      String verdict = agrees == null ? "not compared" : agrees ? "agrees" : "DIFFERS";
      out.println(
          layout.formatted(row.aspect(), row.recorded(), row.replayed(), row.tolerance(), verdict));
    }
  }

  /** Follows the table of a check, which already names the facts that were not compared. */
  public void writeBases(List<FactBasis> bases) {
    List<FactBasis> compared =
        bases.stream().filter(each -> !each.is(FactBasis.Kind.NOT_COMPARED)).toList();
    if (compared.isEmpty()) {
      return;
    }

    // Facts with the same basis share a line.
    Map<FactBasis, List<String>> facts = new LinkedHashMap<>();
    for (FactBasis each : compared) {
      facts.computeIfAbsent(each.about(""), any -> new ArrayList<>()).add(each.fact());
    }
    out.paragraph(out.emphasize(Paint.STRONG, "Fitted or reproduced?"));
    facts.forEach(
        (basis, names) ->
            out.prose(
                "  %s: %s. %s"
                    .formatted(String.join(", ", names), basis.inWords(), basis.reason())
                    .stripTrailing()));
  }

  private void line(String at, String left, String right, String deviation) {
    out.println("%14s  %-46s  %-46s  %s".formatted(at, left, right, deviation).stripTrailing());
  }

  private static String describe(Row row) {
    List<String> parts = new ArrayList<>(List.of(row.message(), row.fault()));
    Measurement measured = row.measured();
    if (measured != null) {
      parts.add(measured.expression() + " is " + Quantities.number(measured.value()));
    }
    parts.removeIf(String::isEmpty);
    return (row.isDateOnly() ? "(no time of day) " : "")
        + String.join(": ", parts).replaceAll("\\p{Cc}+", " ");
  }

  private static String signed(double deviation) {
    return deviation == 0 ? "none" : (deviation > 0 ? "+" : "") + Quantities.number(deviation);
  }

  private static String clock(long nanos) {
    return (nanos < 0 ? "-" : "") + DisplayText.clock(Math.abs(nanos));
  }

  /** Returns at least one line; an overlong word gets its own line. */
  private static List<String> wrap(String text) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : text.split("\\s+", -1)) {
      if (line.length() > 0 && line.length() + 1 + word.length() > COLUMN_WIDTH) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.length() == 0 ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
