package dev.skew.rehearse.simulation;

/**
 * An operator command, as typed.
 *
 * @param atNanos the virtual time at which it is queued
 */
public record TimedCommand(long atNanos, String line) {

  public TimedCommand {
    if (atNanos < 0) {
      throw new IllegalArgumentException("virtual time must not be negative, got " + atNanos);
    }
  }
}
