package dev.skew.system.kubernetes.api;

/**
 * An aspect of an object's status.
 *
 * @param updatedNanos when it was last set to something new
 * @param transitionNanos when its status last changed
 */
public record Condition(
    String type,
    Status status,
    String reason,
    String message,
    long updatedNanos,
    long transitionNanos) {
  public static final String READY = "Ready";

  /** Whether it holds. */
  public enum Status implements ApiConstant {
    TRUE,
    FALSE,
    UNKNOWN;

    public static Status of(boolean holds) {
      return holds ? TRUE : FALSE;
    }
  }
}
