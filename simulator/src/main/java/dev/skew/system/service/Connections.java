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

  /** A call graph has no cycles, so no peer is both caller and callee. Never iterated. */
  private final Map<NodeId, Connection> open = new HashMap<>();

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
    return open.size();
  }

  void onRequestSent(NodeId callee, int bytes, long nowNanos) {
    Connection connection = open.get(callee);
    if (connection == null) {
      connection = open(callee, upstream(serviceOf.apply(callee)), nowNanos);
    }
    connection.pool().sentBytes += bytes;
  }

  void onReplyReceived(NodeId callee, int bytes) {
    Connection connection = open.get(callee);
    if (connection != null) {
      connection.pool().receivedBytes += bytes;
    }
  }

  void onRequestReceived(NodeId caller, int bytes, long nowNanos) {
    if (!open.containsKey(caller)) {
      open(caller, downstream, nowNanos);
    }
    downstream.receivedBytes += bytes;
  }

  void onReplySent(int bytes) {
    downstream.sentBytes += bytes;
  }

  void onClosed(NodeId peer, boolean hadRequests) {
    Connection connection = close(peer);
    if (connection != null) {
      connection.pool().closedByPeer++;
      connection.pool().closedWithRequests += hadRequests ? 1 : 0;
    }
  }

  /** Every request that waited for the dial reports it, but only the first one counts. */
  void onDialFailed(NodeId callee, long nowNanos) {
    Connection connection = close(callee);
    if (connection != null) {
      connection.pool().dialsFailed++;
      if (nowNanos - connection.openedNanos() >= DIAL_TIMEOUT_NANOS) {
        connection.pool().dialsTimedOut++;
      }
    }
  }

  private @Nullable Connection close(NodeId peer) {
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

  private Connection open(NodeId peer, Pool pool, long nowNanos) {
    Connection connection = new Connection(pool, nowNanos);
    pool.opened++;
    open.put(peer, connection);
    return connection;
  }

  long estimatedBytes() {
    return open.size() * 64L + upstream.size() * 120L;
  }
}
