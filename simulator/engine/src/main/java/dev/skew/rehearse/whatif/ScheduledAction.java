package dev.skew.rehearse.whatif;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * A timeline entry or operator command of a run.
 *
 * @param name as in the trace: the entry's ID or else its text; {@code command-0} for the
 *     operator's first command
 * @param atNanos its first occurrence in the period of interest
 * @param line in the fault grammar
 */
public record ScheduledAction(String name, long atNanos, String line) {

  /** Whether it is an operator command rather than a timeline entry. */
  public boolean isOperatorCommand() {
    return name.matches("command-\\d+");
  }

  /** The ID that its command was given in a run, or else its name. */
  String idIn(RunRequest request) {
    for (int i = 0; i < request.commands().size(); i++) {
      TimedCommand command = request.commands().get(i);
      if (!command.id().isEmpty() && equals(of(i, command))) {
        return command.id();
      }
    }
    return name;
  }

  /** All actions at or after the given time, in time order. */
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
    actions.sort((one, other) -> Long.compare(one.atNanos(), other.atNanos()));
    return actions;
  }

  static ScheduledAction of(PlannedEntry entry, long atNanos) {
    return new ScheduledAction(entry.name(), atNanos, FaultGrammar.render(entry.entry().script()));
  }

  static ScheduledAction of(int number, TimedCommand command) {
    return new ScheduledAction(Run.commandId(number), command.atNanos(), command.line());
  }

  static List<PlannedEntry> timeline(RunRequest request) {
    return PlannedEntry.of(request.scenario().timeline(), new Seed(request.seed()));
  }
}
