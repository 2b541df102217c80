package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;

/**
 * The result of a command that a sandbox executed, rejected, scheduled or canceled.
 *
 * @param index the command's zero-based index in the sandbox; -1 if it was canceled
 * @param atNanos the virtual time of the command
 * @param outcome the events that it caused at that time
 */
public record CommandResult(
    int index, long atNanos, String line, List<FaultEvent> outcome, Status status) {

  public enum Status {
    /** Its time has come. */
    EXECUTED,
    SCHEDULED,
    /** It was scheduled, and will never run. */
    CANCELED
  }

  static CommandResult ofCanceled(TimedCommand command) {
    return new CommandResult(-1, command.atNanos(), command.line(), List.of(), Status.CANCELED);
  }
}
