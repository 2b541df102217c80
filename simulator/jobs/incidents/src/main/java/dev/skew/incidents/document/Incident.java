package dev.skew.incidents.document;

import dev.skew.incidents.source.IncidentContent;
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

  /** Empty if it is not known. An incident that Skew 1.0 stored has this in its document only. */
  public Optional<Replayed> replayed() {
    if (scenario.replay().isPresent()
        || document.replay().equals(IncidentDocument.UNKNOWN_REPLAY)) {
      return scenario.replay();
    }
    return Optional.of(document.replaysSymptom() ? Replayed.SYMPTOM : Replayed.CAUSE);
  }

  public RunRequest request(long seed) {
    return RunRequest.of(scenario.withoutMeasuredExpectations(), seed);
  }

  public long virtualNanos(Row row) {
    String start = document.start();
    Instant datetime = row.datetime();
    return start == null || datetime == null
        ? clock.virtualNanos(row.offsetNanos())
        : Duration.between(Instant.parse(start), datetime).toNanos();
  }

  public List<TimelineChange> changes() {
    return TimelineChange.of(scenario.timeline());
  }
}
