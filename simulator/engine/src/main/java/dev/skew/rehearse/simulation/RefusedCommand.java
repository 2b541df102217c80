package dev.skew.rehearse.simulation;

/**
 * A command or timeline entry that the cluster did not execute.
 *
 * @param invalid whether the experiment named something that never existed, or asked for something
 *     that its system can never do. Other commands came at the wrong time, or from a responder.
 */
public record RefusedCommand(long atNanos, String command, String reason, boolean invalid) {

  /** The command with its reason, for people. */
  public String describe() {
    return command + ": " + reason;
  }
}
