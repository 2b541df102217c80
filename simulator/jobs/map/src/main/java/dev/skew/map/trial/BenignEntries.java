package dev.skew.map.trial;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.RoutineEvent;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Benign timeline entries that form one routine event, such as the steps of a maintenance.
 *
 * @param start when its first entry can start
 * @param duration the time from then until its last entry has ended
 */
record BenignEntries(
    String label, double perWeek, List<TimelineEntry> timeline, Duration start, Duration duration) {

  /**
   * Entries run together if they have the same rate and fault class. Operator actions join the
   * entry before them, or else the one after them.
   */
  static List<BenignEntries> of(Scenario scenario) {
    List<List<TimelineEntry>> groups = new ArrayList<>();
    for (TimelineEntry entry : scenario.timeline()) {
      if (entry.benign() && entry.perWeek() > 0) {
        groups.stream()
            .filter(group -> group.stream().allMatch(each -> belongTogether(each, entry)))
            .reduce((earlier, later) -> later)
            .ifPresentOrElse(
                group -> group.add(entry), () -> groups.add(new ArrayList<>(List.of(entry))));
      }
    }
    return groups.stream().map(group -> of(scenario, group)).toList();
  }

  private static BenignEntries of(Scenario scenario, List<TimelineEntry> group) {
    Duration start = Collections.min(group.stream().map(each -> each.window().from()).toList());
    List<TimelineEntry> timeline = new ArrayList<>(group);
    if (group.stream()
        .flatMap(BenignEntries::commands)
        .anyMatch(each -> !FaultTypes.isInstantaneous(each) && each.duration().isEmpty())) {
      scenario.timeline().stream()
          .filter(each -> !each.benign() && Experiment.classOf(each).isEmpty())
          .forEach(timeline::add); // one of these may end it
    }
    Duration end = Collections.max(timeline.stream().map(each -> end(each, scenario)).toList());
    String label =
        group.stream().map(each -> label(each, scenario)).collect(Collectors.joining("+"));
    return new BenignEntries(label, group.get(0).perWeek(), timeline, start, end.minus(start));
  }

  private static boolean belongTogether(TimelineEntry one, TimelineEntry other) {
    Optional<FaultClass> first = Experiment.classOf(one);
    Optional<FaultClass> second = Experiment.classOf(other);
    return one.perWeek() == other.perWeek()
        && (first.isEmpty() || second.isEmpty() || first.equals(second));
  }

  /** The entry's ID, unless it has none or a built-in source of noise has that name. */
  private static String label(TimelineEntry entry, Scenario scenario) {
    String id = entry.id();
    if (id.isEmpty()) {
      return "timeline-" + (scenario.timeline().indexOf(entry) + 1);
    }
    boolean isTaken =
        List.of(Noise.IDLE, Noise.HISTORY).contains(id) || RoutineEvent.names().contains(id);
    return isTaken ? "timeline-" + id : id;
  }

  private static Stream<FaultCommand> commands(TimelineEntry entry) {
    return entry.script().steps().stream().map(FaultScript.Step::command);
  }

  /** No later than the end of the scenario. */
  private static Duration end(TimelineEntry entry, Scenario scenario) {
    TimelineEntry.Repeat repeat = entry.repeat();
    Duration last = repeat == null ? entry.window().to() : repeat.until();
    Duration longest =
        Collections.max(
            entry.script().steps().stream()
                .map(step -> step.after().plus(durationOf(step.command(), scenario)))
                .toList());
    return Collections.min(List.of(last.plus(longest), scenario.duration()));
  }

  /** The length of a deploy or an operator action is not known in advance. */
  private static Duration durationOf(FaultCommand command, Scenario scenario) {
    return command.fault() instanceof NodeFault.Restart restart
        ? restart.down()
        : command.duration().orElse(scenario.duration());
  }
}
