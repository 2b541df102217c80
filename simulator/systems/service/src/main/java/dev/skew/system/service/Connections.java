package dev.skew.system.service;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.network.StreamSettings;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a service process: one from each caller and one to each instance that it
 * calls, shared by all requests as in HTTP/2. As in Envoy, an upstream connection counts from the
 * start of its dial.
 */
final class Connections {

  private static final long DIAL_TIMEOUT_NANOS = StreamSettings.rpc().dialTimeoutNanos();

  /** The connections to one service, or those from all callers. */
  static final class Pool {
    long opened;
    long closedByPeer;
    long closedWithRequests;
    long dialsFailed;
    long dialsTimedOut;
    long sentBytes;
    long receivedBytes;

    long closed() {
      return closedByPeer + dialsFailed;
    }

    long active() {
      return opened - closed();
    }
  }

  private record Connection(Pool pool, long openedNanos) {}

  private final Function<NodeId, String> serviceOf;
  private final Pool downstream = new Pool();
  private final Map<String, Pool> upstream = new HashMap<>(); // never iterated

  /** A queue can be both caller and callee of a service. Neither map is iterated. */
  private final Map<NodeId, Connection> callers = new HashMap<>();

  private final Map<NodeId, Connection> callees = new HashMap<>();

  Connections(Function<NodeId, String> serviceOf) {
    this.serviceOf = serviceOf;
  }

  Pool downstream() {
    return downstream;
  }

  Pool upstream(String service) {
    return upstream.computeIfAbsent(service, name -> new Pool());
  }

  int active() {
    return callers.size() + callees.size();
  }

  void onRequestSent(NodeId callee, int bytes, long nowNanos) {
    Connection connection =
        callees.computeIfAbsent(callee, peer -> open(upstream(serviceOf.apply(peer)), nowNanos));
    connection.pool().sentBytes += bytes;
  }

  void onReplyReceived(NodeId callee, int bytes) {
    Connection connection = callees.get(callee);
    if (connection != null) {
      connection.pool().receivedBytes += bytes;
    }
  }

  void onRequestReceived(NodeId caller, int bytes, long nowNanos) {
    if (!callers.containsKey(caller)) {
      callers.put(caller, open(downstream, nowNanos));
    }
    downstream.receivedBytes += bytes;
  }

  void onReplySent(int bytes) {
    downstream.sentBytes += bytes;
  }

  void onClosed(NodeId peer, boolean hadRequests) {
    if (close(callers, peer) != null) {
      downstream.closedByPeer++;
    }
    Connection connection = close(callees, peer);
    if (connection != null) {
      connection.pool().closedByPeer++;
      connection.pool().closedWithRequests += hadRequests ? 1 : 0;
    }
  }

  /**
   * Every request that waited for the dial reports it, but only the first one counts.
   *
   * @return whether it has timed out
   */
  boolean onDialFailed(NodeId callee, long nowNanos) {
    Connection connection = close(callees, callee);
    if (connection == null) {
      return false;
    }
    boolean isTimeout = nowNanos - connection.openedNanos() >= DIAL_TIMEOUT_NANOS;
    connection.pool().dialsFailed++;
    connection.pool().dialsTimedOut += isTimeout ? 1 : 0;
    return isTimeout;
  }

  private static @Nullable Connection close(Map<NodeId, Connection> open, NodeId peer) {
    Connection connection = open.remove(peer);
    if (connection != null) {
      Pool pool = connection.pool();
      check(
          pool.active() > 0,
          "a pool opened %d connections and closed %d",
          pool.opened,
          pool.closed());
    }
    return connection;
  }

  private static Connection open(Pool pool, long nowNanos) {
    pool.opened++;
    return new Connection(pool, nowNanos);
  }

  long estimatedBytes() {
    return active() * 64L + upstream.size() * 120L;
  }
}
