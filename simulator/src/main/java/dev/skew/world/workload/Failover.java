package dev.skew.world.workload;

import dev.skew.world.topology.NodeId;

/** What a gRPC client that balances over its endpoints finds out about them. */
public interface Failover {

  /** What becomes of a new connection. */
  enum Dial {
    READY,

    /** No answer yet: the machine is unreachable, or its process does not serve. */
    PENDING,
    REFUSED
  }

  Dial dial(NodeId node);

  /** Whether the node's kernel acknowledges packets, as it does for a frozen process. */
  boolean isReachable(NodeId node);

  /** Whether the node is shutting down, and has told its clients with {@code GOAWAY}. */
  boolean isGoingAway(NodeId node);

  /** Whether a server's error has another code than {@code OK}, unlike a failed comparison. */
  boolean isFailure(String error);

  /** Whether a server's error has the code {@code Unavailable}. */
  boolean isUnavailable(String error);
}
