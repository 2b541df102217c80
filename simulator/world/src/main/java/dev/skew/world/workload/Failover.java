package dev.skew.world.workload;

import dev.skew.world.topology.NodeId;

/** The endpoint states that a load-balancing gRPC client can observe. */
public interface Failover {

  /** The result of a connection attempt. */
  enum Dial {
    READY,

    /** No response yet: the machine is unreachable, or its process is not serving. */
    PENDING,
    REFUSED
  }

  Dial dial(NodeId node);

  /** Whether the node's kernel acknowledges packets, as it does for a frozen process. */
  boolean isReachable(NodeId node);

  /** Whether the node is shutting down and has sent {@code GOAWAY}. */
  boolean isGoingAway(NodeId node);

  /** Whether a server's error has another code than {@code OK}, unlike a failed comparison. */
  boolean isFailure(String error);

  /** Whether a server's error has the code {@code Unavailable}. */
  boolean isUnavailable(String error);
}
