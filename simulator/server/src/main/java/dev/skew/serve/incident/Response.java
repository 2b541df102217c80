package dev.skew.serve.incident;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.TimelineEntry;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the faults of an incident's scenario from the response to them. */
record Response(Scenario scenario) {

  /** In an incident that has only operator actions, the first of them is the fault. */
  OptionalLong firstFaultNanos() {
    return changes()
        .sorted(Comparator.comparing(TimelineChange::isResponse))
        .mapToLong(TimelineChange::atNanos)
        .findFirst();
  }

  /**
   * The actions and repairs from the first page on. Earlier ones, such as an automatic failover,
   * are part of the incident.
   */
  List<TimelineChange> after(long pageNanos, List<Row> rows, IncidentClock clock) {
    long faultNanos = firstFaultNanos().orElse(0);
    // Responders can also use a fault, as when they pause a slow leader.
    Set<Long> recordedActions =
        rows.stream()
            .filter(row -> row.kind().equals("action") || row.kind().equals("mitigate"))
            .map(row -> clock.virtualNanos(row.offsetNanos()))
            .collect(Collectors.toSet());
    List<TimelineChange> all =
        changes()
            .filter(change -> change.atNanos() > faultNanos)
            .filter(change -> change.isResponse() || recordedActions.contains(change.atNanos()))
            .toList();
    List<TimelineChange> later =
        all.stream().filter(change -> change.atNanos() >= pageNanos).toList();
    return later.isEmpty() ? all : later;
  }

  private Stream<TimelineChange> changes() {
    List<TimelineEntry> routine = Draft.routineEntries(scenario);
    return TimelineChange.of(scenario.timeline()).stream()
        .filter(change -> !routine.contains(scenario.timeline().get(change.entry())));
  }
}
