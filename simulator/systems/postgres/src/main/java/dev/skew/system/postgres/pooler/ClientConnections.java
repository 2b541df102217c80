package dev.skew.system.postgres.pooler;

import static dev.skew.kernel.Checks.check;

import dev.skew.system.postgres.engine.Frontend;
import dev.skew.world.kv.PoolOpened;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/**
 * The connections from clients to PgBouncer. No new one is accepted beyond {@code max_client_conn},
 * but lowering that limit closes none.
 */
final class ClientConnections {

  /** The connections of one client process. */
  static final class Client {
    final NodeId node;
    PoolOpened pool = Frontend.ON_DEMAND;
    private int open;
    private int busy;

    private Client(NodeId node) {
      this.node = node;
    }

    /** Whether the client's own pool allows no further request. */
    boolean isFull() {
      return pool.limit() > 0 && busy >= pool.limit();
    }

    /** Makes busy connections idle. */
    void free(int connections) {
      busy -= connections;
    }
  }

  private final IntSupplier limit;
  private final Map<NodeId, Client> clients = new TreeMap<>();

  /** The sum of the open connections of all clients. */
  private int count;

  ClientConnections(IntSupplier limit) {
    this.limit = limit;
  }

  /** The client on a node, which is added if it is new. */
  Client of(NodeId node) {
    return clients.computeIfAbsent(node, Client::new);
  }

  /** Returns false once a client has disconnected, even if its node has connected again. */
  boolean isConnected(Client client) {
    return client.equals(clients.get(client.node));
  }

  /** Takes a connection for a request; false if none is idle and none can be opened. */
  boolean take(Client client) {
    int needed = Math.max(client.pool.size(), client.busy + 1);
    resize(client, Math.max(client.open, needed));
    if (client.busy == client.open) {
      return false;
    }
    client.busy++;
    return true;
  }

  /** Closes the idle connections that a client's pool does not keep. */
  void closeSurplus(Client client) {
    int kept = client.pool.size() > 0 ? client.pool.size() : Frontend.DEFAULT_IDLE_CONNECTIONS;
    resize(client, Math.min(client.open, Math.max(kept, client.busy)));
  }

  /** Closes all connections from a node, and returns whether it had a client. */
  boolean disconnect(NodeId node) {
    Client client = clients.remove(node);
    if (client != null) {
      resize(client, 0);
    }
    return client != null;
  }

  int count() {
    return count;
  }

  Map<NodeId, Integer> countsByNode() {
    Map<NodeId, Integer> open = new LinkedHashMap<>();
    clients.forEach((node, client) -> open.put(node, client.open));
    return open;
  }

  String applicationOf(NodeId node) {
    return Frontend.applicationOf(Objects.requireNonNull(clients.get(node)).pool);
  }

  /** Closes or opens a client's connections, as far as the limit allows. */
  private void resize(Client client, int wanted) {
    int room = Math.max(0, limit.getAsInt() - count);
    int change = Math.min(wanted - client.open, room);
    client.open += change;
    count += change;
    check(count >= 0, "PgBouncer has %d clients", count);
  }
}
