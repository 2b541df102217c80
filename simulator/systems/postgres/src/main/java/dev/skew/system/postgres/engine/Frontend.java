package dev.skew.system.postgres.engine;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.PoolOpened;
import dev.skew.world.topology.NodeId;

/** Where the application's connections end: at PostgreSQL itself, or at a pooler. */
public interface Frontend {

  /** The idle connections that a client without a fixed pool keeps. */
  int DEFAULT_IDLE_CONNECTIONS = 10;

  /** The pool of a client that has announced none. */
  PoolOpened ON_DEMAND = new PoolOpened(0, 0, "");

  /** The {@code application_name} of a pool's sessions. */
  static String applicationOf(PoolOpened pool) {
    return pool.application().isEmpty() ? Role.APP.label() : pool.application();
  }

  /** Identifies a request among those of all clients. */
  record Call(NodeId client, long id) {}

  void onRequest(NodeId client, ClientRequest request);

  /** The client has timed out, and cancels its statement. */
  void onCancel(Call call);

  void onPoolOpened(NodeId client, PoolOpened pool);

  /** Opens the connections that are due for the requests of samples. */
  void catchUp();

  void onDisconnect(NodeId client);
}
