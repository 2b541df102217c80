package dev.skew.system.postgres.patroni;

/** The ways in which a valid switchover or failover fails, as opposed to being refused. */
public enum HandoverFailure {
  DCS_UNAVAILABLE(Operations.DCS_UNAVAILABLE, Operations.DCS_UNAVAILABLE),
  NOT_WRITTEN("failed to write switchover key into DCS", "failed to write failover key into DCS"),
  ABANDONED("Switchover failed", "Failover failed"),
  TIMED_OUT("Switchover status unknown", "Failover status unknown");

  private final String ofSwitchover;
  private final String ofFailover;

  HandoverFailure(String ofSwitchover, String ofFailover) {
    this.ofSwitchover = ofSwitchover;
    this.ofFailover = ofFailover;
  }

  String body(boolean isSwitchover) {
    return isSwitchover ? ofSwitchover : ofFailover;
  }
}
