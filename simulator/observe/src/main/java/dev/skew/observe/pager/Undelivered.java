package dev.skew.observe.pager;

/**
 * Why a receiver is not notified of an alert that is routed to it.
 *
 * @param message a message for users, which names the receiver
 */
public record Undelivered(Cause cause, String receiver, String message) {

  /** The stage that drops the notification. */
  public enum Cause {
    NO_INTEGRATION,
    /** Within one of the route's {@code mute_time_intervals}. */
    MUTED,
    /** Outside all of the route's {@code active_time_intervals}. */
    INACTIVE,
    INHIBITED,
    /** Prometheus does not load or send the alert, so it has no receiver. */
    NOT_SENT,
    /** A silence mutes the alert for all receivers. */
    SILENCED
  }
}
