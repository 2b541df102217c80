package dev.skew.system.postgres.engine;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.topology.NodeId;

/** Where the application's connections end: at PostgreSQL itself, or at a pooler. */
public interface Frontend {

  /** The idle connections that a client without a fixed pool keeps. */
  int DEFAULT_IDLE_CONNECTIONS = 10;

  /** Identifies a request among those of all clients. */
  record Call(NodeId client, long id) {}

  void onRequest(NodeId client, ClientRequest request);

  /** The client has timed out, and cancels its statement. */
  void onCancel(Call call);

  /** A client process keeps a number of connections open; 0 if it opens them on demand. */
  void onPoolOpened(NodeId client, int size);

  void onDisconnect(NodeId client);
}
