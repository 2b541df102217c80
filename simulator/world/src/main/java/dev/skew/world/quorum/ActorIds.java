package dev.skew.world.quorum;

import static dev.skew.kernel.Checks.check;

/**
 * Actor ids for dots and counters. Each incarnation of a node is a new actor, because a restart can
 * lose its counter (Riak 2.1 gives a vnode a new identity for the same reason).
 */
final class ActorIds {

  private static final int NODE_BITS = 14;
  private static final int MAX_NODES = 1 << NODE_BITS;
  private static final int MAX_INCARNATIONS = Integer.MAX_VALUE / MAX_NODES;

  private ActorIds() {}

  static int of(int nodeIndex, int incarnation) {
    check(nodeIndex < MAX_NODES, "node index %d exceeds the limit of %d", nodeIndex, MAX_NODES);
    check(
        incarnation < MAX_INCARNATIONS,
        "incarnation %d exceeds the limit of %d",
        incarnation,
        MAX_INCARNATIONS);
    return incarnation * MAX_NODES + nodeIndex;
  }

  static int nodeIndexOf(int actor) {
    return actor % MAX_NODES;
  }
}
