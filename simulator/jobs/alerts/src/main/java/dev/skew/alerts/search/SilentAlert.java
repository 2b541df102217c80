package dev.skew.alerts.search;

/**
 * A paging alert that did not page during a run.
 *
 * @param reason a human-readable explanation
 */
public record SilentAlert(String name, Cause cause, String reason) {

  /** Why it did not page, closest to paging first. */
  public enum Cause {
    /** It fired, but routing notified no one. */
    UNDELIVERED,
    /** Its condition held for less than the rule's {@code for}. */
    WAITING,
    /** Its condition held, but an {@code and} or {@code unless} clause suppressed it. */
    MUTED,
    /** Its series existed, but the condition was never true. */
    UNMET,
    /** It was not tested: series are missing, or it failed to evaluate. */
    BLIND
  }
}
