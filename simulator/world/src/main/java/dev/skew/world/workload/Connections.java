package dev.skew.world.workload;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Operation;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * The connections of a gRPC client, one for each endpoint. Their states are updated lazily, when a
 * request needs one, so they cost no events.
 */
final class Connections {

  /** gRPC's connection backoff, without its jitter. */
  private static final long FIRST_BACKOFF_NANOS = SimTime.SECOND;

  private static final long MAX_BACKOFF_NANOS = 120 * SimTime.SECOND;
  private static final double MULTIPLIER = 1.6;

  /** {@code TCP_USER_TIMEOUT}, which gRPC sets to the keepalive timeout; that of kube-apiserver. */
  private static final long USER_TIMEOUT_NANOS = 10 * SimTime.SECOND;

  private static final long NEVER = -1;

  private static final class Connection {
    boolean isReady;
    long nextDialNanos = NEVER;
    long backoffNanos = FIRST_BACKOFF_NANOS;
    long silentSinceNanos = NEVER;
  }

  private final Failover failover;
  private final Map<NodeId, Connection> connections = new HashMap<>(); // never iterated

  Connections(Failover failover) {
    this.failover = failover;
  }

  boolean isReady(NodeId node, long nowNanos) {
    Connection connection = connections.computeIfAbsent(node, each -> new Connection());
    if (!connection.isReady) {
      dial(node, connection, nowNanos);
    } else if (failover.isReachable(node)) {
      connection.silentSinceNanos = NEVER;
      if (failover.isGoingAway(node)) {
        onClosed(node);
        return false;
      }
    } else if (connection.silentSinceNanos == NEVER) {
      connection.silentSinceNanos = nowNanos;
    } else if (nowNanos - connection.silentSinceNanos >= USER_TIMEOUT_NANOS) {
      onClosed(node);
      return false;
    }
    return connection.isReady;
  }

  void onClosed(NodeId node) {
    Connection connection = connections.get(node);
    if (connection != null && connection.isReady) {
      connections.remove(node);
    }
  }

  void clear() {
    connections.clear();
  }

  /** Whether clientv3 sends a request again after an error: only a read is safe to repeat. */
  boolean mayRepeat(Operation operation, String error) {
    return !operation.isWrite()
        && (error.equals(Completion.CONNECTION_LOST) || failover.isUnavailable(error));
  }

  private void dial(NodeId node, Connection connection, long nowNanos) {
    if (nowNanos < connection.nextDialNanos) {
      return;
    }
    Failover.Dial result = failover.dial(node);
    connection.isReady = result == Failover.Dial.READY;
    if (result == Failover.Dial.REFUSED) {
      connection.nextDialNanos = nowNanos + connection.backoffNanos;
      connection.backoffNanos =
          Math.min(MAX_BACKOFF_NANOS, (long) (connection.backoffNanos * MULTIPLIER));
    }
  }
}
