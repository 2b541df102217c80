package dev.skew.serve.incident;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.incident.IncidentDocument.Event;
import dev.skew.serve.incident.IncidentDocument.ScenarioChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds an incident from a draft or a built-in scenario.
 *
 * @param parser reads the text of a scenario, and enforces the server's limits
 */
record IncidentBuilder(Function<String, Scenario> parser) {

  private static final int MAX_WARNINGS = 200;

  record Built(Incident incident, IncidentDocument document) {}

  /** The scenario's command for a row. */
  private record RowCommand(String command, String status, String reason) {}

  private record Header(
      String id, String name, int revision, boolean isBuiltIn, @Nullable FitResult fit) {}

  private record Texts(String scenario, String drill, List<String> warnings) {}

  Built drafted(String id, int revision, IncidentSource.Content content, Edits edits) {
    Analysis metrics = content.metrics();
    List<Finding> findings = metrics == null ? List.of() : edits.findings(metrics);
    Draft draft = draft(content, edits.commands(), findings);
    Timeline timeline = content.timeline();
    String yaml = edits.withModel(draft.yaml());
    Incident incident =
        new Incident(timeline, clock(timeline, draft::virtualNanos), parser.apply(yaml), metrics);
    List<String> warnings = new ArrayList<>(content.warnings());
    warnings.addAll(draft.warnings());
    List<Draft.Step> steps = draft.steps();
    List<Event> events =
        new ArrayList<>(
            events(incident, row -> rowCommand(steps.get(row), edits.commands().containsKey(row))));
    events.addAll(detected(incident, findings, edits.commands()));
    events.sort(Comparator.comparingDouble(Event::at));
    return build(
        new Header(id, content.name(), revision, false, edits.fit()),
        incident,
        events,
        new Texts(yaml, draft.hasFaults() ? edits.withModel(draft.drillYaml()) : "", warnings));
  }

  Built builtIn(BuiltInIncident given) {
    Timeline timeline = given.timeline();
    IncidentClock clock =
        clock(
            timeline,
            row -> given.toVirtualNanos().applyAsLong(timeline.rows().get(row).offsetNanos()));
    Incident incident = new Incident(timeline, clock, parser.apply(given.scenarioText()), null);
    return build(
        new Header(given.name(), given.name(), revision(given), true, null),
        incident,
        events(incident, row -> new RowCommand("", "none", "")),
        new Texts(
            given.scenarioText(), BuiltInDrill.of(incident, given.scenarioText()), List.of()));
  }

  /** Changes with the scenario and the model, so that an upgrade outdates stored analyses. */
  static int revision(BuiltInIncident given) {
    return Objects.hash(given.scenarioText(), Model.DEFAULT.number()) & Integer.MAX_VALUE;
  }

  /** Applies the user's commands, which are numbered as in {@link Edits}. */
  static Draft draft(
      IncidentSource.Content content, Map<Integer, String> commands, List<Finding> findings) {
    int rows = content.timeline().rows().size();
    Map<Integer, String> rowCommands = new HashMap<>();
    Map<Integer, String> findingCommands = new HashMap<>();
    commands.forEach(
        (row, command) -> {
          if (row < 0 || row >= rows + findings.size()) {
            throw IncidentException.invalid("the timeline has no row " + row);
          } else if (row < rows) {
            rowCommands.put(row, command);
          } else {
            findingCommands.put(row - rows, command);
          }
        });
    try {
      Draft draft = Draft.of(content.timeline()).named(content.name());
      Analysis metrics = content.metrics();
      if (metrics != null) {
        draft = draft.withMetrics(metrics, findings, findingCommands);
      }
      return draft.withCommands(rowCommands);
    } catch (IllegalArgumentException e) {
      throw IncidentException.invalid(String.valueOf(e.getMessage()));
    }
  }

  private static RowCommand rowCommand(Draft.Step step, boolean isDecided) {
    if (step.command().isEmpty()) {
      return isDecided
          ? new RowCommand("", "removed", "")
          : new RowCommand("", "none", step.reason());
    }
    return new RowCommand(
        step.command(), step.origin().name().toLowerCase(Locale.ROOT), step.reason());
  }

  private static IncidentClock clock(Timeline timeline, IntToLongFunction virtualNanos) {
    Map<Long, Long> rows = new HashMap<>();
    for (int i = 0; i < timeline.rows().size(); i++) {
      rows.put(timeline.rows().get(i).offsetNanos(), virtualNanos.applyAsLong(i));
    }
    return new IncidentClock(rows);
  }

  private static Built build(Header header, Incident incident, List<Event> events, Texts texts) {
    Scenario scenario = incident.scenario();
    Analysis metrics = incident.metrics();
    List<String> warnings = new ArrayList<>(texts.warnings());
    if (metrics != null) {
      warnings.addAll(metrics.notes());
    }
    return new Built(
        incident,
        new IncidentDocument(
            header.id(),
            header.name(),
            header.revision(),
            header.isBuiltIn(),
            header.isBuiltIn() ? scenario.description().strip() : "",
            start(incident),
            Documents.seconds(scenario.duration().toNanos()),
            incident.clock().isCompressed(),
            scenario.topology().nodes().stream().map(node -> node.id().name()).toList(),
            events,
            incident.firstPageRow().stream().boxed().findFirst().orElse(null),
            changes(incident),
            metrics == null
                ? List.of()
                : metrics.findings().stream()
                    .map(each -> each.start() + " " + each.summary() + ": " + each.evidence())
                    .toList(),
            header.fit(),
            capped(warnings),
            texts.scenario(),
            texts.drill()));
  }

  /** The date of virtual time zero; null if there is none, or if the scenario compresses time. */
  private static @Nullable String start(Incident incident) {
    if (incident.clock().isCompressed()) {
      return null;
    }
    return incident.timeline().rows().isEmpty()
        ? incident.scenario().start().toString()
        : incident
            .timeline()
            .start()
            .map(zero -> zero.minusNanos(incident.clock().virtualNanos(0)).toString())
            .orElse(null);
  }

  private static List<Event> events(Incident incident, IntFunction<RowCommand> commands) {
    return IntStream.range(0, incident.timeline().rows().size())
        .filter(row -> Incident.isEvent(incident.row(row)))
        .mapToObj(row -> event(incident, row, commands.apply(row)))
        .toList();
  }

  private static Event event(Incident incident, int index, RowCommand command) {
    Row row = incident.row(index);
    Instant datetime = row.datetime();
    return new Event(
        index,
        datetime == null ? null : datetime.toString(),
        Documents.seconds(row.offsetNanos()),
        Documents.seconds(incident.clock().virtualNanos(row.offsetNanos())),
        row.actor(),
        row.message(),
        row.file() + ":" + row.line(),
        command.command(),
        command.status(),
        command.reason(),
        false);
  }

  /** The findings that no row describes. */
  private static List<Event> detected(
      Incident incident, List<Finding> findings, Map<Integer, String> commands) {
    Scenario scenario = incident.scenario();
    List<Event> events = new ArrayList<>();
    for (int index = 0; index < findings.size(); index++) {
      Finding finding = findings.get(index);
      String id = Draft.findingId(index);
      int row = incident.timeline().rows().size() + index;
      String chosen = commands.get(row);
      if ("".equals(chosen)
          || scenario.timeline().stream().anyMatch(each -> each.id().equals(id))) {
        long atNanos = Duration.between(scenario.start(), finding.start()).toNanos();
        events.add(
            new Event(
                row,
                finding.start().toString(),
                Documents.seconds(incident.clock().offsetNanos(atNanos)),
                Documents.seconds(atNanos),
                "metrics",
                finding.summary(),
                "",
                chosen == null ? finding.command() : chosen,
                chosen == null ? "metrics" : chosen.isEmpty() ? "removed" : "confirmed",
                "",
                true));
      }
    }
    return events;
  }

  private static List<ScenarioChange> changes(Incident incident) {
    List<TimelineChange> response = incident.response();
    return incident.changes().stream()
        .map(
            each ->
                new ScenarioChange(
                    each.id(),
                    Documents.seconds(each.atNanos()),
                    each.description(),
                    response.contains(each)))
        .toList();
  }

  private static List<String> capped(List<String> warnings) {
    if (warnings.size() <= MAX_WARNINGS) {
      return warnings;
    }
    List<String> shown = new ArrayList<>(warnings.subList(0, MAX_WARNINGS));
    shown.add((warnings.size() - MAX_WARNINGS) + " more warnings are not shown");
    return shown;
  }
}
