package dev.skew.world.workload;

import dev.skew.world.topology.NodeId;

/** An operation under way, with the state of its present attempt. */
final class PendingOperation {

  final Invocation invocation;
  long requestId;

  /** What the session hands in with the present attempt. */
  String context;

  /** Whom the present attempt asked. */
  NodeId node;

  /** When the present attempt was sent. */
  long sentNanos;

  long timeoutHandle;

  /** Whether the present attempt is with no server, and waits for {@link #resendHandle}. */
  boolean isWaiting;

  long resendHandle;
  int attempts = 1;

  /** Whether an earlier attempt may have been carried out: then no later one can say failed. */
  boolean anyAttemptUnknown;

  PendingOperation(Invocation invocation, String context) {
    this.invocation = invocation;
    this.context = context;
    this.requestId = invocation.requestId();
    this.node = invocation.node();
  }
}
