package dev.skew.world.workload;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.topology.NodeId;

/** A client's interface to the network. */
public interface ClientPort {

  /** Sends an attempt of an operation; the invocation provides optional request metadata. */
  void send(NodeId to, ClientRequest request, Invocation invocation);

  /** Cancels a request that has timed out. */
  default void cancel(NodeId to, long requestId) {}

  /** Whether the client library reports a response with this error as a failed request. */
  default boolean isFailure(String error) {
    return false;
  }
}
