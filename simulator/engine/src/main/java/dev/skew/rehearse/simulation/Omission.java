package dev.skew.rehearse.simulation;

import dev.skew.kernel.text.Keyword;

/**
 * A step of a careful repair that an operator has left out. A debrief names it, but no medal
 * depends on it. This type is not part of the stable API.
 *
 * @param entry the ID of the command that called for the step
 * @param atNanos the time of that command
 * @param text what was left out and why it matters, in whole sentences
 * @param command the shell line that takes the step
 */
public record Omission(Kind kind, String entry, long atNanos, String text, String command) {

  public enum Kind implements Keyword {
    /** A server was taken down without waiting for the end of a rollout. */
    WAIT_FOR_ROLLOUT,
    /** A server got an empty volume, and its data was not repaired. */
    DATA_REPAIR,
    /** A team asked for evidence, and got none. */
    TICKET_EVIDENCE
  }
}
