package dev.skew.rehearse.search;

/**
 * An alert that could have paged somebody, and did not while a run went on.
 *
 * @param name of the alert
 * @param reason for people
 */
public record SilentAlert(String name, Cause cause, String reason) {

  /** Why it was silent; the nearer to a page, the earlier. */
  public enum Cause {
    /** It fired, but routing notified no one. */
    UNDELIVERED,
    /** Its condition held, and not for as long as the rule wants. */
    WAITING,
    /** Its condition held, and something else in the rule took it back. */
    MUTED,
    /** It saw its series, and they did not say what the rule looks for. */
    UNMET,
    /** It was not tested: series are missing, or it failed to evaluate. */
    BLIND
  }
}
