package dev.skew.kernel.pekko;

import dev.skew.kernel.SimTime;

/** Thrown when a run fails in virtual time; its actor system cannot run again. */
public final class RunFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final long atNanos;

  RunFailedException(long atNanos, String reason, Throwable cause) {
    super("run stopped at " + new SimTime(atNanos) + ": " + reason, cause);
    this.atNanos = atNanos;
  }

  /** Returns the virtual time at which the failure was detected. */
  public long atNanos() {
    return atNanos;
  }
}
