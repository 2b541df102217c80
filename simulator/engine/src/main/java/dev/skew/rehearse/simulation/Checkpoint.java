package dev.skew.rehearse.simulation;

/**
 * The state of the trace at a virtual time, after all events due by then.
 *
 * @param events trace events recorded so far
 * @param hash the trace hash so far, sixteen hexadecimal digits
 */
public record Checkpoint(long atNanos, long events, String hash) {

  /** Virtual time between two checkpoints of a run. */
  public static final long INTERVAL_NANOS = 1_000_000_000L;
}
