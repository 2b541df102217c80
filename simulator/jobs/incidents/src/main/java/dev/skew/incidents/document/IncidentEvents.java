package dev.skew.incidents.document;

import dev.skew.incidents.document.IncidentDocument.Event;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the rows and findings of an incident with their commands. */
record IncidentEvents(List<Row> rows, IncidentClock clock) {

  static String place(Row row) {
    return row.file() + ":" + row.line();
  }

  /** In time order; without a draft, no row has a command. */
  List<Event> list(@Nullable Draft draft, Edits edits, @Nullable Analysis metrics) {
    IntStream indexes =
        IntStream.range(0, rows.size()).filter(i -> IncidentContent.isEvent(rows.get(i)));
    if (draft == null) {
      return indexes.mapToObj(row -> event(row, "", "none", "")).toList();
    }
    List<Draft.Step> steps = draft.steps();
    Map<Integer, String> commands = edits.commands();
    return Stream.concat(
            indexes.mapToObj(row -> event(draft, steps.get(row), commands.containsKey(row))),
            detected(draft.scenario(), edits.findings(metrics), commands).stream())
        .sorted(Comparator.comparingDouble(Event::at))
        .toList();
  }

  private Event event(Draft draft, Draft.Step step, boolean isDecided) {
    if (step.command().isEmpty()) {
      return isDecided
          ? event(step.row(), "", "removed", "")
          : event(step.row(), "", "none", step.reason());
    }
    // It follows the facts, which a confirmed command would no longer do.
    var impact =
        draft.impactCommand().filter(it -> List.of(it, "end impact").contains(step.command()));
    boolean isImpact = step.origin() == Draft.Origin.SUGGESTED && impact.isPresent();
    String status = isImpact ? "facts" : step.origin().name().toLowerCase(Locale.ROOT);
    return event(step.row(), step.command(), status, step.reason());
  }

  private Event event(int index, String command, String status, String reason) {
    Row row = rows.get(index);
    Instant datetime = row.datetime();
    return new Event(
        index,
        datetime == null ? null : datetime.toString(),
        Documents.seconds(row.offsetNanos()),
        Documents.seconds(clock.virtualNanos(row.offsetNanos())),
        row.actor(),
        row.message(),
        place(row),
        command,
        status,
        reason,
        /* detected= */ false);
  }

  /** The findings that no row describes. */
  private List<Event> detected(
      Scenario scenario, List<Finding> findings, Map<Integer, String> commands) {
    List<Event> events = new ArrayList<>();
    for (int index = 0; index < findings.size(); index++) {
      Finding finding = findings.get(index);
      String id = Draft.findingId(index);
      int row = rows.size() + index;
      String chosen = commands.get(row);
      if ("".equals(chosen)
          || scenario.timeline().stream().anyMatch(each -> each.id().equals(id))) {
        long atNanos = Duration.between(scenario.start(), finding.start()).toNanos();
        events.add(
            new Event(
                row,
                finding.start().toString(),
                Documents.seconds(clock.offsetNanos(atNanos)),
                Documents.seconds(atNanos),
                "metrics",
                finding.summary(),
                "",
                chosen == null ? finding.command() : chosen,
                originOf(chosen),
                "",
                /* detected= */ true));
      }
    }
    return events;
  }

  private static String originOf(@Nullable String chosen) {
    if (chosen == null) {
      return "metrics";
    }
    return chosen.isEmpty() ? "removed" : "confirmed";
  }
}
