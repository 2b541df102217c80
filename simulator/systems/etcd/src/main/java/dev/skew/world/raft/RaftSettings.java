package dev.skew.world.raft;

/**
 * A member's Raft configuration, normally the same on all members.
 *
 * @param electionTicks T: timeouts are drawn from [T, 2T - 1] ticks; leases and check-quorum last T
 * @param heartbeatTicks ticks between a leader's heartbeats
 * @param checkQuorum whether a leader steps down after T ticks without an active majority, and
 *     voters ignore candidates for T ticks after hearing from a leader
 * @param preVote whether a pre-vote precedes raising the term (thesis §9.6)
 * @param limits limits on messages and the log
 * @param release the etcd release to follow where releases differ
 * @param unsafe the safety guarantees that are deliberately disabled
 */
public record RaftSettings(
    int electionTicks,
    int heartbeatTicks,
    boolean checkQuorum,
    boolean preVote,
    RaftLimits limits,
    EtcdRelease release,
    UnsafeOptions unsafe) {

  /** etcd 3.4 with no flags: a tick is 100 ms there, so T is one second. */
  public static final RaftSettings ETCD =
      new RaftSettings(10, 1, true, false, RaftLimits.ETCD, EtcdRelease.V3_4, UnsafeOptions.NONE);

  public RaftSettings {
    if (heartbeatTicks < 1) {
      throw new IllegalArgumentException("heartbeatTicks must be positive, got " + heartbeatTicks);
    }
    if (electionTicks <= heartbeatTicks) {
      throw new IllegalArgumentException(
          "electionTicks must exceed heartbeatTicks "
              + heartbeatTicks
              + ", got "
              + electionTicks
              + " (etcd requires at least 5 times the heartbeat)");
    }
    if (unsafe.leaseReads() && !checkQuorum) {
      throw new IllegalArgumentException("leaseReads needs checkQuorum, got checkQuorum false");
    }
  }

  public RaftSettings withTicks(int election, int heartbeat) {
    return new RaftSettings(election, heartbeat, checkQuorum, preVote, limits, release, unsafe);
  }

  public RaftSettings withCheckQuorum(boolean on) {
    return new RaftSettings(electionTicks, heartbeatTicks, on, preVote, limits, release, unsafe);
  }

  public RaftSettings withPreVote(boolean on) {
    return new RaftSettings(
        electionTicks, heartbeatTicks, checkQuorum, on, limits, release, unsafe);
  }

  public RaftSettings withLimits(RaftLimits other) {
    return new RaftSettings(
        electionTicks, heartbeatTicks, checkQuorum, preVote, other, release, unsafe);
  }

  public RaftSettings withRelease(EtcdRelease other) {
    return new RaftSettings(
        electionTicks, heartbeatTicks, checkQuorum, preVote, limits, other, unsafe);
  }

  public RaftSettings withUnsafe(UnsafeOptions other) {
    return new RaftSettings(
        electionTicks, heartbeatTicks, checkQuorum, preVote, limits, release, other);
  }
}
