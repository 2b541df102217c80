package dev.skew.training;

/** How much of a drill is simulated again for its review. */
public enum ReviewDepth {
  /** One replay, which gives the timeline and the earliest signals. */
  TIMELINE,
  /** Adds one replay without each action, and one play of the reference responder. */
  FULL
}
