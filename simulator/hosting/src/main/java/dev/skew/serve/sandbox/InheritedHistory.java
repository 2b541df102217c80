package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;

/**
 * The history that a sandbox inherits from a fork or a recording.
 *
 * @param commands in time order; future ones are executed when they are due
 * @param reachedNanos the virtual time to which it is replayed immediately
 * @param checkpoints the checkpoints of the original run, for verification
 */
public record InheritedHistory(
    List<TimedCommand> commands, long reachedNanos, List<Checkpoint> checkpoints) {

  /** For a sandbox that starts from scratch. */
  public static final InheritedHistory NONE = new InheritedHistory(List.of(), 0, List.of());

  public InheritedHistory {
    commands = List.copyOf(commands);
    checkpoints = checkpoints == null ? List.of() : Checkpoints.downsample(checkpoints);
  }
}
