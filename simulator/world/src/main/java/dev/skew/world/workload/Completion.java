package dev.skew.world.workload;

import dev.skew.world.kv.Outcome;
import java.util.List;

/**
 * The result of an operation, as its client saw it.
 *
 * @param atNanos when the client learned it
 * @param values the result of a read: empty for an absent key, more than one for siblings
 * @param revision the store's revision, or 0 if it has none
 * @param error the server's message, or the client's for a timeout; empty on success
 */
public record Completion(
    long atNanos, Outcome outcome, List<String> values, long revision, String error) {

  /** The client's error for a request that timed out. */
  public static final String TIMED_OUT = "client timed out";

  /** The client's error for a request whose connection broke. */
  public static final String CONNECTION_LOST = "connection lost";

  /** Starts the error of a write whose condition did not hold. */
  public static final String COMPARISON = "compare";

  /** The error for a request that was in flight when its client's process exited. */
  static final String CLIENT_EXITED = "client exited";

  public Completion {
    values = List.copyOf(values);
  }

  /** Whether the store has rejected a write, because its condition did not hold. */
  public boolean isFailedComparison() {
    return isFailedComparison(outcome, error);
  }

  static boolean isFailedComparison(Outcome outcome, String error) {
    return outcome == Outcome.FAILED && error.startsWith(COMPARISON);
  }

  static Completion timedOut(long atNanos) {
    return unanswered(atNanos, TIMED_OUT);
  }

  static Completion failed(long atNanos, String error) {
    return new Completion(atNanos, Outcome.FAILED, List.of(), 0, error);
  }

  static Completion unanswered(long atNanos, String error) {
    return new Completion(atNanos, Outcome.UNKNOWN, List.of(), 0, error);
  }
}
