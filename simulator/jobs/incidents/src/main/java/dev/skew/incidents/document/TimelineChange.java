package dev.skew.incidents.document;

import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.scenario.StoryStep;
import dev.skew.runs.input.BadInputException;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A moment at which a scenario changes the system: the start of a command, or the end of a timed
 * one.
 *
 * @param entry its index among the commands of the timeline
 * @param step its index among the steps of the story
 * @param atNanos its time, which is the earliest one for a step that waits
 * @param isResponse whether it is a response or the end of a fault
 * @param waits whether its time is only known in a run
 * @param follows whether it takes its time from another step
 */
public record TimelineChange(
    int entry,
    int step,
    boolean isEnd,
    long atNanos,
    String command,
    boolean isResponse,
    boolean waits,
    boolean follows) {

  /** The changes of a story, in time order. */
  static List<TimelineChange> of(Story story) {
    List<TimelineChange> changes = new ArrayList<>();
    List<Duration> times = story.earliestTimes();
    List<Optional<Duration>> fixed = story.fixedTimes();
    int entries = 0;
    for (int i = 0; i < times.size(); i++) {
      StoryStep step = story.steps().get(i);
      if (step.command().isEmpty()) {
        continue;
      }
      TimelineEntry entry = step.command().get().from(times.get(i));
      Optional<Duration> length = EntryLength.of(entry);
      boolean hasEnd = length.isPresent() && entry.repeat() == null;
      TimelineChange start =
          new TimelineChange(
              entries++,
              i,
              /* isEnd= */ false,
              times.get(i).toNanos(),
              FaultGrammar.render(hasEnd ? EntryLength.withEnd(entry, null) : entry.script()),
              step.role() == StepRole.RESPONSE,
              fixed.get(i).isEmpty(),
              step.timing().after().isPresent());
      changes.add(start);
      length.map(start::endAfter).ifPresent(changes::add);
    }
    changes.sort(Comparator.comparingLong(TimelineChange::atNanos));
    return changes;
  }

  private TimelineChange endAfter(Duration length) {
    return new TimelineChange(
        entry, step, true, atNanos + length.toNanos(), command, true, waits, follows);
  }

  private static Stream<TimelineChange> withoutRoutine(Scenario scenario) {
    Story story = Story.of(scenario);
    List<TimelineEntry> routine = Draft.routineEntries(scenario);
    return of(story).stream()
        .filter(
            change ->
                story
                    .steps()
                    .get(change.step)
                    .command()
                    .filter(entry -> !entry.benign() && !routine.contains(entry))
                    .isPresent());
  }

  /** In an incident that has no fault, the first command is taken for it. */
  private static Optional<Long> firstFault(Scenario scenario) {
    List<StoryStep> steps = Story.of(scenario).steps();
    return withoutRoutine(scenario)
        .min(
            Comparator.comparing(
                change -> change.isEnd || steps.get(change.step).role() != StepRole.FAULT))
        .map(TimelineChange::atNanos);
  }

  /** The time of the first fault. */
  public static long requireFault(Scenario scenario) {
    String problem =
        "the replay has no fault, so it does not reproduce the incident; say what was affected, how badly and when, or give a row a command";
    return firstFault(scenario).orElseThrow(() -> new BadInputException(problem));
  }

  /**
   * The actions and repairs from the first page on. Earlier ones, such as an automatic failover,
   * are part of the incident.
   *
   * @param actions the recorded times of actions, which can be faults, such as pausing a leader
   */
  static List<TimelineChange> response(Scenario scenario, long pageNanos, Set<Long> actions) {
    long faultNanos = firstFault(scenario).orElse(0L);
    var after = withoutRoutine(scenario).filter(it -> it.waits || it.atNanos > faultNanos);
    var all = after.filter(it -> it.isResponse || actions.contains(it.atNanos)).toList();
    var later = all.stream().filter(change -> change.waits || change.atNanos >= pageNanos).toList();
    return later.isEmpty() ? all : later;
  }

  public String id() {
    return entry + (isEnd ? "-end" : "");
  }

  public String description() {
    return isEnd ? "end of " + command : command;
  }
}
