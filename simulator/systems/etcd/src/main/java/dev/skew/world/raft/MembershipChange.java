package dev.skew.world.raft;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.topology.NodeId;

/**
 * A single-member change (thesis §4.1). As in etcd, only one may be pending, and it takes effect on
 * each member when that member applies it.
 *
 * @param kind the type of change
 * @param node the affected node
 */
public record MembershipChange(Kind kind, NodeId node) implements Payload {

  /** The type of change. */
  public enum Kind implements Keyword {
    /** A new voter, or a learner promoted. */
    ADD_VOTER,
    /** A member that receives the log but does not vote. */
    ADD_LEARNER,
    REMOVE
  }

  @Override
  public int sizeBytes() {
    return 24;
  }

  @Override
  public long fingerprint() {
    return (long) kind.label().hashCode() << 32 | node.index();
  }
}
