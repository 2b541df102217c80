package dev.skew.system.postgres.patroni;

/**
 * A request to move the leader key.
 *
 * @param isSwitchover false for a failover, which needs no leader
 * @param candidate the member to promote; empty for any
 */
public record HandoverRequest(boolean isSwitchover, String candidate) {

  public static HandoverRequest switchover(String candidate) {
    return new HandoverRequest(/* isSwitchover= */ true, candidate);
  }

  public static HandoverRequest failover(String candidate) {
    return new HandoverRequest(/* isSwitchover= */ false, candidate);
  }
}
