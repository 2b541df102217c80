package dev.skew.world.replica;

import dev.skew.world.workload.SessionPosition;

/** The transactions that a client session has seen, and that a replica must apply to serve it. */
public record SessionGtids(GtidSet seen) implements SessionPosition {

  /** The position of a new session. */
  public SessionGtids() {
    this(GtidSet.EMPTY);
  }

  @Override
  public SessionGtids advancedBy(String responsePosition) {
    return new SessionGtids(seen.union(GtidSet.parse(responsePosition)));
  }

  @Override
  public String text() {
    return seen.toString();
  }
}
