package dev.skew.serve.incident;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.incident.IncidentSource.Content;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * An incident that is ready for an analysis.
 *
 * @param scenario the one that the document shows
 * @param content its files as they are read now, whose rows need not be the events of the document
 */
record Incident(
    IncidentDocument document, IncidentClock clock, Scenario scenario, Content content) {

  /** Whether a row contains more than the value of a metric. */
  static boolean isEvent(Row row) {
    return row.measured() == null || !row.message().isEmpty() || !row.fault().isEmpty();
  }

  /** An incident that Skew 1.0 stored has this in its document only. */
  Replayed replayed() {
    return scenario.replay().orElse(document.replaysSymptom() ? Replayed.SYMPTOM : Replayed.CAUSE);
  }

  RunRequest request(long seed) {
    return RunRequest.of(scenario.withoutMeasuredExpectations(), seed);
  }

  long virtualNanos(Row row) {
    String start = document.start();
    Instant datetime = row.datetime();
    return start == null || datetime == null
        ? clock.virtualNanos(row.offsetNanos())
        : Duration.between(Instant.parse(start), datetime).toNanos();
  }

  List<TimelineChange> changes() {
    return TimelineChange.of(scenario.timeline());
  }
}
