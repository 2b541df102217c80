package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;

/**
 * Another run from which a sandbox goes on.
 *
 * @param commands in the order of time; those that are still to come are given when they are due
 * @param reachedNanos how far it goes at once
 * @param checkpoints of the other run, which this one is compared with
 */
public record Past(List<TimedCommand> commands, long reachedNanos, List<Checkpoint> checkpoints) {

  /** Of a sandbox that begins at the beginning. */
  public static final Past NONE = new Past(List.of(), 0, List.of());

  public Past {
    commands = List.copyOf(commands);
    checkpoints = checkpoints == null ? List.of() : Checkpoints.thinned(checkpoints);
  }
}
