package dev.skew.world.workload;

/** The context from earlier responses that a session sends with a request. */
public enum SessionContext {
  /** No context. */
  NONE,
  /** The latest context of the request's key: a causal context of the quorum store. */
  OF_KEY,
  /** The latest context of any key: a position in a replicated log. */
  OF_SESSION
}
