package dev.skew.serve.sandbox;

import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.sandbox.SandboxRun.TimedFaultEvent;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** The commands of a {@link SandboxRun}, with their origins and results. Indexes start at zero. */
public final class SandboxCommands {

  private final Run run;
  private final DrillMonitor drill;
  private final List<TimedFaultEvent> events;

  /** For each executed or scheduled command, whether this sandbox's trainer issued it. */
  private final List<Boolean> byTrainer = new ArrayList<>();

  /**
   * @param events the fault events so far, to which the run appends
   * @param injections the indexes of the trainer's commands among those that the run already has
   */
  SandboxCommands(
      Run run, DrillMonitor drill, List<TimedFaultEvent> events, List<Integer> injections) {
    this.run = run;
    this.drill = drill;
    this.events = events;
    byTrainer.addAll(Collections.nCopies(run.commands().size(), false));
    injections.forEach(index -> byTrainer.set(index, true));
  }

  /** Executes a command, or schedules it if it is for a later time. */
  CommandResult add(StoredCommand stored) throws FaultSyntaxException {
    TimedCommand command = stored.command();
    if (command.atNanos() > run.nowNanos()) {
      int index = run.schedule(command);
      byTrainer.add(index, stored.byTrainer());
      return resultOf(index);
    }
    int index = run.performedCount();
    byTrainer.add(index, stored.byTrainer());
    announce(index);
    run.perform(command);
    return resultOf(index);
  }

  /** Removes a scheduled command, and returns it. */
  TimedCommand cancel(int index) {
    TimedCommand command = run.command(index);
    run.cancel(index);
    byTrainer.remove(index);
    return command;
  }

  /**
   * Tells the drill which of the commands up to a time are the trainer's. This must wait until they
   * are about to run, because their indexes change when an earlier command is added.
   */
  void beforeAdvanceTo(long nanos) {
    for (int i = run.performedCount();
        i < byTrainer.size() && run.command(i).atNanos() <= nanos;
        i++) {
      announce(i);
    }
  }

  private void announce(int index) {
    if (byTrainer.get(index)) {
      drill.markInjection(index);
    }
  }

  boolean hasScheduled() {
    return run.performedCount() < byTrainer.size();
  }

  /** The indexes of the trainer's commands that have been executed. */
  List<Integer> injections() {
    return IntStream.range(0, run.performedCount()).filter(byTrainer::get).boxed().toList();
  }

  List<TimedCommand> executed() {
    return run.commands().subList(0, run.performedCount());
  }

  /** The executed commands, and those that are scheduled or inherited for a later time. */
  List<TimedCommand> planned() {
    return List.copyOf(run.commands());
  }

  /** The name in the trace of the command or timeline entry with an ID. */
  public String entryOf(String id) {
    return run.entryOf(id);
  }

  /** The ID of what has a name in the trace: that which its command was given, or else the name. */
  public String idOf(String entry) {
    return run.commandOf(entry).map(TimedCommand::id).filter(id -> !id.isEmpty()).orElse(entry);
  }

  public boolean isByResponder(String entry) {
    return run.commandOf(entry).filter(TimedCommand::byResponder).isPresent();
  }

  /** The immediate result of a command; responses from nodes arrive later, in the event feed. */
  CommandResult resultOf(int index) {
    TimedCommand command = run.command(index);
    String id = Run.commandId(index);
    return new CommandResult(
        index,
        command.atNanos(),
        command.line(),
        events.stream()
            .filter(each -> each.atNanos() == command.atNanos())
            .map(TimedFaultEvent::event)
            .filter(event -> event.entry().equals(id))
            .toList(),
        index < run.performedCount()
            ? CommandResult.Status.EXECUTED
            : CommandResult.Status.SCHEDULED);
  }

  /** Why the run could not execute a script at any time; empty if it could. */
  public List<String> problemsOf(FaultScript script) {
    return run.problemsOf(script);
  }

  /** Whether the command or timeline entry with an ID has started a fault that can be ended. */
  public boolean canEnd(String id) {
    return run.canEnd(id);
  }

  public List<RefusedCommand> refusals() {
    return run.refusals();
  }
}
