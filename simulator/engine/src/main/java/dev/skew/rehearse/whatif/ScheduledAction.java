package dev.skew.rehearse.whatif;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.run.StepState;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A timeline entry or operator command of a run.
 *
 * @param name the name, as in the trace: the entry's ID or else its text; {@code command-0} for the
 *     operator's first command. A step that waits has its name in the story.
 * @param id the ID that it was given, or else its name
 * @param atNanos its first occurrence in the period of interest
 * @param line the command, in the fault grammar
 */
public record ScheduledAction(String name, String id, long atNanos, String line) {

  private static final Comparator<ScheduledAction> BY_TIME =
      Comparator.comparingLong(ScheduledAction::atNanos);

  /** Whether it is an operator command rather than a timeline entry. */
  public boolean isOperatorCommand() {
    return Run.isCommandId(name);
  }

  boolean isCalled(String query) {
    return name.equals(query) || id.equals(query);
  }

  boolean onlyEnds(ScheduledAction fault) {
    return new TimedCommand(atNanos, line).onlyEnds(fault.id);
  }

  ScheduledAction at(long nanos) {
    return new ScheduledAction(name, id, nanos, line);
  }

  /** The actions at or after the given time whose times are known before the run, in time order. */
  public static List<ScheduledAction> from(long fromNanos, RunRequest request) {
    List<ScheduledAction> actions = new ArrayList<>();
    for (PlannedEntry entry : timeline(request)) {
      entry.nextNanos(fromNanos).ifPresent(atNanos -> actions.add(of(entry, atNanos)));
    }
    for (int i = 0; i < request.commands().size(); i++) {
      if (request.commands().get(i).atNanos() >= fromNanos) {
        actions.add(of(i, request.commands().get(i)));
      }
    }
    long endNanos = request.endNanos();
    actions.removeIf(action -> action.atNanos() >= endNanos);
    actions.sort(BY_TIME);
    return actions;
  }

  /** All actions of a run in progress, with the steps that have stopped waiting, in time order. */
  public static List<ScheduledAction> knownSoFar(RunRequest request, List<StepState> steps) {
    List<ScheduledAction> actions = new ArrayList<>(from(0, request));
    for (ScheduledAction waiting : waitingSteps(request, 0)) {
      steps.stream()
          .filter(step -> step.name().equals(waiting.name))
          .flatMapToLong(step -> step.atNanos().stream())
          .filter(atNanos -> atNanos < request.endNanos())
          .forEach(atNanos -> actions.add(waiting.at(atNanos)));
    }
    actions.sort(BY_TIME);
    return actions;
  }

  /** The commands of the steps that wait, all with one time, because only a run tells theirs. */
  static List<ScheduledAction> waitingSteps(RunRequest request, long atNanos) {
    Story story = request.scenario().story();
    return story.positionsOfWaitingCommands().stream()
        .map(i -> ofEntry(story.nameAt(i), atNanos, story.steps().get(i).commandLine()))
        .toList();
  }

  static ScheduledAction of(PlannedEntry entry, long atNanos) {
    return ofEntry(entry.name(), atNanos, FaultGrammar.render(entry.entry().script()));
  }

  private static ScheduledAction ofEntry(String name, long atNanos, String line) {
    return new ScheduledAction(name, name, atNanos, line);
  }

  static ScheduledAction of(int number, TimedCommand command) {
    String name = Run.commandId(number);
    String id = command.id().isEmpty() ? name : command.id();
    return new ScheduledAction(name, id, command.atNanos(), command.line());
  }

  static List<PlannedEntry> timeline(RunRequest request) {
    return PlannedEntry.of(request.scenario().timeline(), new Seed(request.seed()));
  }
}
