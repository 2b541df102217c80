package dev.skew.world.check;

/** The invariants that can be checked. */
public enum CheckKind {
  LINEARIZABILITY("linearizability"),
  LOST_WRITES("acknowledged-writes"),
  PHANTOM_READS("phantom-writes"),
  DUPLICATE_WRITES("duplicate-writes"),
  READ_YOUR_WRITES("read-your-writes"),
  MONOTONIC_READS("monotonic-reads"),
  MONOTONIC_WRITES("monotonic-writes"),
  CAUSALITY("causality"),
  CONVERGENCE("convergence"),
  ONE_LEADER_PER_TERM("one-leader-per-term"),
  LOG_MATCHING("log-matching"),
  COMMITTED_AGREEMENT("committed-agreement"),
  COMMIT_MONOTONE("commit-monotone"),
  LEADER_COMPLETENESS("leader-completeness"),
  /** Checked for the stores that a workload updates, whatever their options. */
  LOST_UPDATES("no-lost-updates"),
  /** This and the following checks concern the state of servers, which their system examines. */
  ONE_SINGLETON("one-singleton"),
  ONE_ENTITY("one-entity"),
  OWN_INVARIANTS("own-invariants");

  private final String label;

  CheckKind(String label) {
    this.label = label;
  }

  /** Whether it needs a view of the members of a consensus group. */
  boolean isOfConsensus() {
    return compareTo(ONE_LEADER_PER_TERM) >= 0 && compareTo(LEADER_COMPLETENESS) <= 0;
  }

  /** The name of the invariant in reports and scenarios. */
  public String label() {
    return label;
  }
}
