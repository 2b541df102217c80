package dev.skew.world.workload;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.topology.NodeId;

/** A client's way out to the network. */
public interface ClientPort {

  /** Sends an attempt of an operation; what it is about may travel along. */
  void send(NodeId to, ClientRequest request, Invocation invocation);

  /** Closes a request that the client has given up. */
  default void cancel(NodeId to, long requestId) {}
}
