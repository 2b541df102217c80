package dev.skew.world.replica;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.topology.NodeId;

/** An input to a server. */
public sealed interface ReplicaInput {

  /** The process has started; always the first input, and sent once. */
  record Started() implements ReplicaInput {}

  /** A message from another server. */
  record Received(NodeId from, ReplicaMessage message) implements ReplicaInput {}

  /** An operator command on the server itself. */
  record Ordered(ReplicaOrder order) implements ReplicaInput {}

  /** A command of an administrator, or of a client that is not part of a workload. */
  record Administered(ServerOrder order) implements ReplicaInput {}

  /**
   * A client process has opened or resized its pool; at size 0 it connects on demand.
   *
   * @param limit the most connections that it opens; 0 for no limit
   * @param reuses false if it closes each connection after one statement
   */
  record PoolSized(NodeId client, int size, int limit, boolean reuses) implements ReplicaInput {

    public PoolSized(NodeId client, int size, int limit) {
      this(client, size, limit, /* reuses= */ true);
    }

    public PoolSized(NodeId client, int size) {
      this(client, size, 0);
    }
  }

  /** A client request. */
  record Asked(NodeId client, ClientRequest request) implements ReplicaInput {}

  /** A client has abandoned a request. */
  record Cancelled(NodeId client, long request) implements ReplicaInput {}

  /** A timer of {@link ReplicaEffect.SetTimer} has expired. */
  record TimerFired(ReplicaTimer timer) implements ReplicaInput {}

  /** The log is on disk up to this index. */
  record Persisted(long index) implements ReplicaInput {}

  /** The disk has no space for the transaction at this index. */
  record DiskFull(long index) implements ReplicaInput {}

  /** The connection from or to another server broke. */
  record Disconnected(NodeId peer) implements ReplicaInput {}

  /** A connection to another server could not be opened, or was reset. */
  record Unreachable(NodeId peer) implements ReplicaInput {}
}
