package dev.skew.world.quorum;

import org.jspecify.annotations.Nullable;

/** The coordinator's state of a write in flight. */
final class WriteOperation {

  final long id;

  final Requester requester;
  final Mutation mutation;
  final int keyspace;
  final int range;

  /** The timestamp from the timestamp authority. */
  long authorityNanos;

  /** When commit-wait began, by the node's own timer. */
  long waitingSinceNanos;

  /** When the row was sent to its replicas, by the node's monotonic clock. */
  long sentNanos;

  /** Null until the write has its version. */
  @Nullable KeyedRow keyed;

  /** The causal context to return to the client. */
  String seen;

  /** Ring positions of the target nodes; empty until they are chosen. */
  int[] targets = {};

  /** For each target, the replica that it replaces, or -1; empty without a sloppy quorum. */
  int[] hintTarget = {};

  /**
   * Masks by target: sent, acknowledged and rejected. Before versioning, the first two track
   * timestamp requests and responses.
   */
  int sentMask;

  int ackedMask;
  int rejectedMask;
  boolean isForwarded;
  boolean isAnswered;

  WriteOperation(long id, Requester requester, Mutation mutation, int keyspace, int range) {
    this.id = id;
    this.requester = requester;
    this.mutation = mutation;
    this.keyspace = keyspace;
    this.range = range;
    this.seen = mutation.seen();
  }

  int hintTarget(int target) {
    return hintTarget.length == 0 ? -1 : hintTarget[target];
  }

  /** The mask bit of the target at a ring position, or 0 if it is not a target. */
  int bitOf(int place) {
    for (int i = 0; i < targets.length; i++) {
      if (targets[i] == place) {
        return 1 << i;
      }
    }
    return 0;
  }

  boolean isComplete() {
    return (ackedMask | rejectedMask) == sentMask;
  }
}
