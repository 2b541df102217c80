package dev.skew.rehearse.simulation;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;

/**
 * An operator command, as typed. Only its time and its line affect the trace.
 *
 * @param atNanos the virtual time at which it is queued
 * @param id the name by which {@code chaos end} refers to it; empty if it has none
 * @param byResponder whether it is part of a response, such as a trainee's, and not of the
 *     experiment. A responder's mistakes do not make the experiment invalid.
 */
public record TimedCommand(long atNanos, String line, String id, boolean byResponder) {

  /** Journals before version 7 stored no ID. */
  public TimedCommand {
    if (atNanos < 0) {
      throw new IllegalArgumentException("virtual time must not be negative, got " + atNanos);
    }
    id = id == null ? "" : id;
  }

  /** A command of the experiment, without an ID. */
  public TimedCommand(long atNanos, String line) {
    this(atNanos, line, "", /* byResponder= */ false);
  }

  public static TimedCommand ofResponder(long atNanos, String line) {
    return new TimedCommand(atNanos, line, "", /* byResponder= */ true);
  }

  /** Whether all it does is end the fault with this ID. */
  public boolean onlyEnds(String faultId) {
    return script().onlyEnds(faultId);
  }

  /**
   * Parses its line.
   *
   * @throws IllegalArgumentException if it is invalid, which callers check and report beforehand
   */
  public FaultScript script() {
    try {
      return FaultGrammar.parse(line);
    } catch (FaultSyntaxException e) {
      throw new IllegalArgumentException(line + ": " + e.getMessage(), e);
    }
  }
}
