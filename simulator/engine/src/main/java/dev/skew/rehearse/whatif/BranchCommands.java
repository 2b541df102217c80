package dev.skew.rehearse.whatif;

import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The operator commands of a branch. */
final class BranchCommands {

  private BranchCommands() {}

  /** The commands that the branch keeps or adds, in time order. */
  static List<TimedCommand> of(Fork fork) {
    List<TimedCommand> inherited = fork.base().commands();
    Map<String, String> newNames = new HashMap<>(); // never iterated
    // A given ID takes precedence over a position of the same name.
    Set<String> givenIds = inherited.stream().map(TimedCommand::id).collect(Collectors.toSet());
    List<TimedCommand> commands = new ArrayList<>();
    for (int i = 0; i < inherited.size(); i++) {
      TimedCommand command = inherited.get(i);
      if (!fork.without().contains(ScheduledAction.of(i, command))) {
        long addedBefore =
            fork.with().stream().filter(each -> each.atNanos() < command.atNanos()).count();
        if (!givenIds.contains(Run.commandId(i))) {
          newNames.put(Run.commandId(i), Run.commandId(commands.size() + (int) addedBefore));
        }
        commands.add(renamed(command, newNames));
      }
    }
    commands.addAll(fork.with());
    commands.sort(Comparator.comparingLong(TimedCommand::atNanos));
    return commands;
  }

  /** {@code chaos end} names a command without an ID by its position, which a fork can change. */
  private static TimedCommand renamed(TimedCommand command, Map<String, String> newNames) {
    FaultScript script = command.script();
    FaultScript renamed =
        new FaultScript(script.steps().stream().map(step -> renamed(step, newNames)).toList());
    return renamed.equals(script)
        ? command
        : new TimedCommand(
            command.atNanos(), FaultGrammar.render(renamed), command.id(), command.byResponder());
  }

  private static FaultScript.Step renamed(FaultScript.Step step, Map<String, String> newNames) {
    if (step.command().fault() instanceof EndFault end) {
      EndFault renamed = new EndFault(newNames.getOrDefault(end.id(), end.id()));
      return new FaultScript.Step(step.after(), FaultCommand.of(renamed, step.command().nodes()));
    }
    return step;
  }
}
