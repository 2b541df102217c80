package dev.skew.world.fault;

import java.util.List;

/** The faults of a scenario's timeline, for a command that refers to what another one creates. */
public record PlannedFaults(List<Fault> faults) {

  public static PlannedFaults of(List<TimelineEntry> timeline) {
    return new PlannedFaults(
        timeline.stream()
            .flatMap(entry -> entry.script().steps().stream())
            .map(step -> step.command().fault())
            .toList());
  }
}
