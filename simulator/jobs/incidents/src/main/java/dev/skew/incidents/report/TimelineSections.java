package dev.skew.incidents.report;

import dev.skew.incidents.analysis.Check;
import dev.skew.rehearse.incident.FactBasis;
import dev.skew.rehearse.incident.IncidentComparison;
import dev.skew.rehearse.incident.IncidentComparison.Entry;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.runs.report.StorySection;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.fault.Quantities;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An incident's timeline, alone or compared with a run. */
public final class TimelineSections {
  private TimelineSections() {}

  /** The report of timelines that are only listed. */
  public static Document listing(List<Timeline> timelines) {
    IncidentOpening opening = new IncidentOpening();
    opening.timelines(timelines);
    return new Document(
        "Timelines",
        opening.build(),
        timelines.stream().<Block>map(TimelineSections::rows).toList());
  }

  private static Section rows(Timeline timeline) {
    Instant first = timeline.rows().get(0).datetime();
    String name = timeline.incident().isEmpty() ? "incident" : timeline.incident();
    String title =
        name
            + ", "
            + Sentences.count(timeline.rows().size(), "row")
            + (first == null ? "" : " from " + first);
    Table table =
        Table.of(
            List.of(),
            timeline.rows(),
            each ->
                Table.Row.of(clock(each.offsetNanos()), each.kind(), each.actor(), describe(each)));
    return Section.of(title, table.unwrapped().alignedRight(0));
  }

  static Table comparison(IncidentComparison comparison) {
    return Table.of(
            List.of("", "incident", "simulation", "deviation"),
            comparison.entries(),
            TimelineSections::entry)
        .sideBySide()
        .alignedRight(0);
  }

  private static Table.Row entry(Entry entry) {
    Row row = entry.row();
    Double deviation = entry.deviation();
    return Table.Row.of(
        clock(entry.atNanos()),
        row == null ? "" : describe(row),
        entry.simulated(),
        deviation == null ? "" : signed(deviation));
  }

  /** The steps of a replay, and its impact. */
  public static List<Block> check(Check check) {
    List<Block> blocks = new ArrayList<>(List.of(StorySection.full(check.stepResults())));
    blocks.addAll(check(check.comparison(), check.bases()));
    return blocks;
  }

  /** The recorded impact beside the replayed one, and how much their agreement proves. */
  public static List<Block> check(ReplayCheck check, List<FactBasis> bases) {
    return List.of(
        sideBySide("time", check.times()), sideBySide("impact", check.rows()), bases(bases, check));
  }

  private static Table sideBySide(String subject, List<ReplayCheck.Comparison> rows) {
    List<String> columns = List.of(subject, "recorded", "replayed", "tolerance", "result");
    return Table.of(columns, rows, TimelineSections::aspect).unwrapped();
  }

  private static Table.Row aspect(ReplayCheck.Comparison row) {
    Boolean agrees = row.agrees();
    Text result = agreement(agrees);
    return Table.Row.of(
        Text.of(row.aspect()),
        Text.of(row.recorded()),
        Text.of(row.replayed()),
        Text.of(row.tolerance()),
        result);
  }

  private static Text agreement(@Nullable Boolean agrees) {
    if (agrees == null) {
      return Text.of("not compared");
    }
    return agrees ? Text.of("agrees") : Text.of(Tone.BAD, "DIFFERS");
  }

  /**
   * Facts with the same basis share a line. Those that the check calls not compared are left out.
   */
  private static Section bases(List<FactBasis> bases, ReplayCheck check) {
    List<String> aspects = check.rows().stream().map(ReplayCheck.Comparison::aspect).toList();
    Map<FactBasis, List<String>> facts = new LinkedHashMap<>();
    for (FactBasis each : bases) {
      if (!each.is(FactBasis.Kind.NOT_COMPARED) || !aspects.contains(each.fact())) {
        facts.computeIfAbsent(each.about(""), any -> new ArrayList<>()).add(each.fact());
      }
    }
    List<Paragraph> lines = new ArrayList<>();
    facts.forEach(
        (basis, names) ->
            lines.add(
                Paragraph.of(
                    "%s: %s. %s"
                        .formatted(String.join(", ", names), basis.inWords(), basis.reason()))));
    return Section.of("Fitted or reproduced?", lines);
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
}
