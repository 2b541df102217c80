package dev.skew.world.raft;

/** A member's role in the current term. */
public enum Role {
  FOLLOWER("follower"),
  /** Checks whether it could win before it raises its term (thesis §9.6). */
  PRE_CANDIDATE("pre-candidate"),
  CANDIDATE("candidate"),
  LEADER("leader");

  private final String label;

  Role(String label) {
    this.label = label;
  }

  /** The name in traces. */
  public String label() {
    return label;
  }
}
