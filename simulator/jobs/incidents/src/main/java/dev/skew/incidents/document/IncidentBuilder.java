package dev.skew.incidents.document;

import dev.skew.incidents.document.IncidentDocument.Event;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.incidents.source.NamedFile;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.StoryTimeline;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * Puts the records of an incident together with a drafted, stored, built-in or given scenario.
 *
 * @param parser reads the text of a scenario, and enforces the caller's limits
 */
public record IncidentBuilder(Function<String, Scenario> parser) {

  /** Drafts a scenario from the records and the user's edits. */
  public static Draft draft(IncidentContent content, Edits edits) {
    return draft(content, edits, edits.findings(content.metrics()));
  }

  /** Drafts a scenario with the given findings in the metrics. */
  public static Draft draft(IncidentContent content, Edits edits, List<Finding> findings) {
    int rows = content.timeline().rows().size();
    Map<Integer, String> rowCommands = new HashMap<>();
    Map<Integer, String> findingCommands = new HashMap<>();
    for (var each : edits.commands().entrySet()) {
      int row = each.getKey();
      if (row < 0 || row >= rows + findings.size()) {
        throw noSuchRow(row);
      } else if (row < rows) {
        rowCommands.put(row, each.getValue());
      } else {
        findingCommands.put(row - rows, each.getValue());
      }
    }
    try {
      Draft draft = Draft.of(content.timeline()).named(content.name());
      NamedFile system = edits.scenario();
      if (system != null) {
        draft = draft.on(system.label(), system.decoded());
      }
      Analysis metrics = content.metrics();
      if (metrics != null) {
        draft = draft.withMetrics(metrics, findings, findingCommands);
      }
      draft = draft.withAnswers(edits.answersByTopic());
      return rowCommands.isEmpty() ? draft : draft.withCommands(rowCommands);
    } catch (IllegalArgumentException e) {
      throw rejected(e);
    }
  }

  /** Reports what a {@link Draft} has rejected as bad input, and keeps it as the cause. */
  public static BadInputException rejected(IllegalArgumentException cause) {
    BadInputException problem = new BadInputException(String.valueOf(cause.getMessage()));
    problem.initCause(cause);
    return problem;
  }

  /** Names the row by its ID, as the command line does, and by its index, as HTTP does. */
  public static BadInputException noSuchRow(int index) {
    return new BadInputException(
        "the timeline has no %s (index %d)"
            .formatted(index < 0 ? "such row" : Timeline.entryId(index), index));
  }

  /** The scenario of a draft under the incident's model. */
  public Scenario scenario(Draft draft, Edits edits) {
    return parser.apply(edits.withModelFor(draft).withModel(draft.yaml()));
  }

  /** Takes the content and the edits from which the draft was made. */
  public Incident drafted(Revision revision, IncidentContent content, Edits given, Draft draft) {
    Edits edits = given.withModelFor(draft);
    String yaml = edits.withModel(draft.yaml());
    IncidentClock clock = IncidentClock.of(content.timeline(), draft::virtualNanos);
    return new DocumentBuilder(revision, content, edits, yaml, parser.apply(yaml), clock)
        .drafted(draft);
  }

  public Incident builtIn(BuiltInIncident given) {
    return builtIn(given, parser.apply(given.scenarioText()));
  }

  /** Takes the scenario that was read from the incident's text. */
  public static Incident builtIn(BuiltInIncident given, Scenario scenario) {
    IncidentClock clock = IncidentClock.ofOffsets(given.timeline(), given.toVirtualNanos());
    return new DocumentBuilder(
            Revision.of(given),
            IncidentContent.of(given),
            Edits.NONE,
            given.scenarioText(),
            scenario,
            clock)
        .builtIn();
  }

  /**
   * An incident on a scenario that the user wrote or edited.
   *
   * @param record gives the facts; empty if the timeline cannot be drafted
   * @param toVirtualNanos maps the offsets of rows to the scenario's time
   */
  public static Incident given(
      IncidentContent content,
      Optional<Draft> record,
      String yaml,
      Scenario scenario,
      LongUnaryOperator toVirtualNanos) {
    IncidentClock clock = IncidentClock.ofOffsets(content.timeline(), toVirtualNanos);
    return new DocumentBuilder(Revision.UNSTORED, content, Edits.NONE, yaml, scenario, clock)
        .given(record);
  }

  /** An incident on the scenario in {@link Edits#written}. Its records give only the facts. */
  public Incident written(Revision revision, IncidentContent content, Edits edits) {
    String yaml = writtenText(edits);
    Scenario scenario = parser.apply(yaml);
    Draft record = draft(content, edits);
    long leadNanos = leadNanos(content.timeline(), record, scenario);
    LongUnaryOperator toVirtualNanos = offset -> leadNanos + offset;
    IncidentClock clock = IncidentClock.ofOffsets(content.timeline(), toVirtualNanos);
    return new DocumentBuilder(revision, content, edits, yaml, scenario, clock)
        .written(Optional.of(record), record.recorded(toVirtualNanos));
  }

  /** An incident whose only record is the steps of the scenario in {@link Edits#written}. */
  public Incident story(Revision revision, IncidentContent content, Edits edits) {
    String yaml = writtenText(edits);
    Scenario scenario = parser.apply(yaml);
    IncidentClock clock =
        IncidentClock.ofOffsets(content.timeline(), StoryTimeline.of(scenario).toVirtualNanos());
    return new DocumentBuilder(revision, content, edits, yaml, scenario, clock)
        .written(Optional.empty(), Optional.empty());
  }

  private static String writtenText(Edits edits) {
    return edits.withModel(Objects.requireNonNull(edits.written()));
  }

  /** The time of offset 0 in a written scenario. Without rows, only the draft knows its date. */
  private static long leadNanos(Timeline timeline, Draft record, Scenario scenario) {
    if (!timeline.rows().isEmpty()) {
      return Draft.incidentStartNanos(timeline, scenario);
    }
    long inDraft =
        record.recorded().map(RecordedImpact::startNanos).orElse(0L)
            - record.recorded(offset -> offset).map(RecordedImpact::startNanos).orElse(0L);
    Duration shift = Duration.between(scenario.start(), record.scenario().start());
    return shift.abs().compareTo(scenario.duration()) < 0 ? inDraft + shift.toNanos() : inDraft;
  }

  /** Uses the scenario that the document shows, whatever this release would draft. */
  public Incident stored(IncidentDocument document, IncidentContent content, Edits edits) {
    Map<Long, Long> times = new HashMap<>();
    Optional.ofNullable(document.origin()).ifPresent(at -> times.put(0L, Documents.nanos(at)));
    for (Event event : document.events()) {
      times.put(Documents.nanos(event.offset()), Documents.nanos(event.at()));
    }
    Scenario scenario = parser.apply(edits.withModel(document.scenario()));
    return new Incident(document, new IncidentClock(times), scenario, content);
  }
}
