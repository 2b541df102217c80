package dev.skew.serve.incident;

import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.impact.ImpactReader;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.incident.IncidentDocument.Event;
import dev.skew.serve.incident.IncidentDocument.ScenarioChange;
import dev.skew.serve.incident.IncidentSource.Content;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds an incident from a draft, a stored document or a built-in scenario.
 *
 * @param parser reads the text of a scenario, and enforces the server's limits
 */
record IncidentBuilder(Function<String, Scenario> parser) {

  private static final int MAX_WARNINGS = 200;

  /** A new revision of an incident, as it is stored. */
  record Drafted(IncidentDocument document, Edits edits) {}

  /** Reads the files, after it has applied the server's limits to the team's scenario. */
  Content read(IncidentSource source, Edits edits) {
    IncidentSource.File team = edits.scenario();
    return source.read(team == null ? null : parser.apply(team.decoded()));
  }

  /** Takes the edits in the current numbering, and the previous revision if there is one. */
  Drafted drafted(String id, int revision, Content content, Edits given, @Nullable Redraft before) {
    Analysis metrics = content.metrics();
    List<Finding> findings = given.findings(metrics);
    Draft draft = draft(content, given, findings);
    Edits edits = withModelFor(draft, given);
    String yaml = edits.withModel(draft.yaml());
    Scenario scenario = parser.apply(yaml);
    Timeline timeline = content.timeline();
    IncidentClock clock = clock(timeline, draft::virtualNanos);
    List<Event> events =
        new IncidentEvents(timeline.rows(), clock).drafted(draft, findings, edits.commands());
    Optional<RecordedImpact> impact = draft.recorded();
    Optional<Integer> page =
        FirstPage.find(
            timeline.rows(),
            impact.map(each -> clock.offsetNanos(each.startNanos())).orElse(Long.MIN_VALUE));
    Response response = new Response(scenario);
    IncidentSource.File team = edits.scenario();
    return new Drafted(
        new IncidentDocument(
            id,
            content.name(),
            revision,
            false,
            "",
            start(timeline, clock, scenario),
            Documents.seconds(clock.virtualNanos(0)),
            Documents.seconds(scenario.duration().toNanos()),
            false,
            nodes(scenario),
            events,
            page.orElse(null),
            changes(scenario, response(response, timeline, clock, page)),
            facts(draft, timeline),
            draft.causes(),
            draft.kind().label(),
            impact.map(IncidentDocument.Impact::of).orElse(null),
            draft.contradictions(),
            scenario.assumptions(),
            team == null ? null : team.checkedName(),
            metrics == null ? List.of() : findings(metrics),
            metrics == null ? null : ranking(metrics.ranking()),
            edits.fit(),
            before == null ? List.of() : before.notices(events, scenario.model()),
            warnings(content),
            yaml,
            draft.hasFaults() && draft.conflict().isEmpty()
                ? edits.withModel(draft.drillYaml())
                : ""),
        edits);
  }

  /** Uses the scenario that the document shows, whatever this release would draft. */
  Incident stored(IncidentDocument document, Content content, Edits edits) {
    Map<Long, Long> times = new HashMap<>();
    Optional.ofNullable(document.origin()).ifPresent(at -> times.put(0L, Documents.nanos(at)));
    for (Event event : document.events()) {
      times.put(Documents.nanos(event.offset()), Documents.nanos(event.at()));
    }
    return new Incident(
        document,
        new IncidentClock(times),
        parser.apply(edits.withModel(document.scenario())),
        content.timeline().rows(),
        content.metrics());
  }

  Incident builtIn(BuiltInIncident given) {
    Timeline timeline = given.timeline();
    IncidentClock clock =
        clock(
            timeline,
            row -> given.toVirtualNanos().applyAsLong(timeline.rows().get(row).offsetNanos()));
    Scenario scenario = parser.apply(given.scenarioText());
    Optional<Integer> page = FirstPage.find(timeline.rows(), Long.MIN_VALUE);
    List<TimelineChange> response = response(new Response(scenario), timeline, clock, page);
    IncidentDocument document =
        new IncidentDocument(
            given.name(),
            given.name(),
            revision(given),
            true,
            scenario.description().strip(),
            start(timeline, clock, scenario),
            Documents.seconds(clock.virtualNanos(0)),
            Documents.seconds(scenario.duration().toNanos()),
            clock.isCompressed(),
            nodes(scenario),
            new IncidentEvents(timeline.rows(), clock).withoutCommands(),
            page.orElse(null),
            changes(scenario, response),
            List.of(),
            List.of(),
            ReplayKind.CAUSE.label(),
            null,
            List.of(),
            scenario.assumptions(),
            null,
            List.of(),
            null,
            null,
            List.of(),
            List.of(),
            given.scenarioText(),
            DrillScenarios.withoutResponse(given.scenarioText(), scenario, response));
    return new Incident(document, clock, scenario, timeline.rows(), null);
  }

  /** Changes with the scenario and the model, so that an upgrade outdates stored analyses. */
  static int revision(BuiltInIncident given) {
    return Objects.hash(given.scenarioText(), Model.DEFAULT.number()) & Integer.MAX_VALUE;
  }

  /** The scenario of an incident with other findings. */
  Scenario scenario(Content content, Edits edits, List<Finding> findings) {
    Draft draft = draft(content, edits, findings);
    return parser.apply(withModelFor(draft, edits).withModel(draft.yaml()));
  }

  /** An incident keeps its model until it needs the metrics and rules of applications. */
  private static Edits withModelFor(Draft draft, Edits edits) {
    return edits.scenario() != null
            || draft.recorded().filter(impact -> !impact.service().isEmpty()).isPresent()
        ? edits.withApplicationModel()
        : edits;
  }

  Draft draft(Content content, Edits edits, List<Finding> findings) {
    int rows = content.timeline().rows().size();
    Map<Integer, String> rowCommands = new HashMap<>();
    Map<Integer, String> findingCommands = new HashMap<>();
    edits
        .commands()
        .forEach(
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
      IncidentSource.File team = edits.scenario();
      if (team != null) {
        draft = draft.on(team.checkedName(), team.decoded());
      }
      Analysis metrics = content.metrics();
      if (metrics != null) {
        draft = draft.withMetrics(metrics, findings, findingCommands);
      }
      return draft.withAnswers(edits.answersByTopic()).withCommands(rowCommands);
    } catch (IllegalArgumentException e) {
      throw IncidentException.invalid(String.valueOf(e.getMessage()));
    }
  }

  private static IncidentClock clock(Timeline timeline, IntToLongFunction virtualNanos) {
    Map<Long, Long> rows = new HashMap<>();
    for (int i = 0; i < timeline.rows().size(); i++) {
      rows.put(timeline.rows().get(i).offsetNanos(), virtualNanos.applyAsLong(i));
    }
    return new IncidentClock(rows);
  }

  /** The date of virtual time zero; null if there is none, or if the scenario compresses time. */
  private static @Nullable String start(Timeline timeline, IncidentClock clock, Scenario scenario) {
    if (clock.isCompressed()) {
      return null;
    }
    return timeline.rows().isEmpty()
        ? scenario.start().toString()
        : timeline
            .start()
            .map(zero -> zero.minusNanos(clock.virtualNanos(0)).toString())
            .orElse(null);
  }

  private static List<String> nodes(Scenario scenario) {
    return scenario.topology().nodes().stream().map(node -> node.id().name()).toList();
  }

  private static List<TimelineChange> response(
      Response response, Timeline timeline, IncidentClock clock, Optional<Integer> page) {
    List<Row> rows = timeline.rows();
    return response.after(
        page.map(row -> clock.virtualNanos(rows.get(row).offsetNanos())).orElse(0L), rows, clock);
  }

  private static List<ScenarioChange> changes(Scenario scenario, List<TimelineChange> response) {
    return TimelineChange.of(scenario.timeline()).stream()
        .map(
            each ->
                new ScenarioChange(
                    each.id(),
                    Documents.seconds(each.atNanos()),
                    each.description(),
                    response.contains(each)))
        .toList();
  }

  private static List<IncidentDocument.Fact> facts(Draft draft, Timeline timeline) {
    List<FactSummary> read = FactSummary.of(ImpactReader.read(timeline), timeline);
    List<FactSummary> facts = draft.facts();
    List<FactSummary> open = draft.questions();
    return IntStream.range(0, facts.size())
        .mapToObj(
            i -> IncidentDocument.Fact.of(facts.get(i), read.get(i), open.contains(facts.get(i))))
        .toList();
  }

  private static List<String> findings(Analysis metrics) {
    return metrics.findings().stream()
        .map(each -> each.start() + " " + each.summary() + ": " + each.evidence())
        .toList();
  }

  private static IncidentDocument.@Nullable Ranking ranking(Ranking ranking) {
    return ranking.equals(Ranking.NONE)
        ? null
        : new IncidentDocument.Ranking(
            String.join(" ", ranking.summary()),
            ranking.candidates().stream()
                .map(
                    each ->
                        new IncidentDocument.Candidate(
                            each.service(), each.isOrigin(), each.isTied(), each.evidence()))
                .toList());
  }

  private static List<String> warnings(Content content) {
    List<String> warnings = new ArrayList<>(content.warnings());
    Optional.ofNullable(content.metrics()).ifPresent(metrics -> warnings.addAll(metrics.notes()));
    if (warnings.size() <= MAX_WARNINGS) {
      return warnings;
    }
    List<String> shown = new ArrayList<>(warnings.subList(0, MAX_WARNINGS));
    shown.add((warnings.size() - MAX_WARNINGS) + " more warnings are not shown");
    return shown;
  }
}
