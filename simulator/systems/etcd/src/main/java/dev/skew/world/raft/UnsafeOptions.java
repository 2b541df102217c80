package dev.skew.world.raft;

/**
 * Options that each violate one of Raft's safety properties, for training; all are off by default.
 *
 * @param leaseReads the leader serves reads locally if a quorum acknowledged a heartbeat sent less
 *     than an election timeout (minus one tick for the follower's phase) ago <em>by its own
 *     ticks</em>. This is safe with equal clocks. If the leader's clock is slow or it is paused, a
 *     new leader can commit writes while the old one still serves stale reads.
 * @param volatileVotes term and vote are not persisted. A restarted member falls back to its log's
 *     last term and may vote twice in a term, so two leaders can commit different entries at the
 *     same index.
 * @param skipFsync writes are reported durable before they are ({@link
 *     RaftEffect.Persist#mustSync()} is never set). If a majority loses power at about the same
 *     time, acknowledged entries are lost. Even one member that loses its tail may help elect a
 *     leader without them.
 */
public record UnsafeOptions(boolean leaseReads, boolean volatileVotes, boolean skipFsync) {

  /** The behavior of etcd: quorum reads, durable votes and fsync before every acknowledgment. */
  public static final UnsafeOptions NONE = new UnsafeOptions(false, false, false);

  /** Whether any option is on. */
  public boolean any() {
    return leaseReads || volatileVotes || skipFsync;
  }
}
