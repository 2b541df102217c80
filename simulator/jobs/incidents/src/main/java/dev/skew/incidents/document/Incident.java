package dev.skew.incidents.document;

import dev.skew.incidents.source.IncidentContent;
import dev.skew.rehearse.incident.IncidentStory;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An incident that is ready for an analysis.
 *
 * @param scenario the one that the document shows
 * @param content its files as they are read now, whose rows need not be the events of the document
 */
public record Incident(
    IncidentDocument document, IncidentClock clock, Scenario scenario, IncidentContent content) {

  /**
   * Returns empty if it is not known. An incident that Skew 1.0 stored has this in its document
   * only.
   */
  public Optional<Replayed> replayed() {
    if (scenario.replay().isPresent()
        || document.replay().equals(IncidentDocument.UNKNOWN_REPLAY)) {
      return scenario.replay();
    }
    return Optional.of(document.replaysSymptom() ? Replayed.SYMPTOM : Replayed.CAUSE);
  }

  /** A variant of its scenario, such as one with the team's monitoring, as the steps of a story. */
  public Scenario told(Scenario variant) {
    return IncidentStory.withoutMeasures(IncidentStory.told(variant, document.recorded()));
  }

  public RunRequest request(long seed) {
    return RunRequest.of(told(scenario), seed);
  }

  /** When a row happened, on the clock of the scenario. */
  public Instant timeOf(Row row) {
    return scenario.start().plusNanos(virtualNanos(row));
  }

  public long virtualNanos(Row row) {
    String start = document.start();
    Instant datetime = row.datetime();
    return start == null || datetime == null
        ? clock.virtualNanos(row.offsetNanos())
        : Duration.between(Instant.parse(start), datetime).toNanos();
  }

  public List<TimelineChange> changes() {
    return TimelineChange.of(told(scenario).story());
  }
}
