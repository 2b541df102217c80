package dev.skew.rehearse.scenario;

/**
 * A property that checkers verify during or after a run. Those that every correct system keeps are
 * checked in every run, even if the scenario does not name them.
 */
public enum Invariant implements Labelled.ByName {
  ONE_LEADER_PER_TERM(/* alwaysChecked= */ true, "no term has two leaders"),
  LOG_MATCHING(true, "Raft logs that share an entry are identical up to that entry"),
  COMMITTED_AGREEMENT(true, "no two nodes commit different entries at the same index"),
  COMMIT_MONOTONE(/* alwaysChecked= */ true, "a node's commit index never decreases"),
  LEADER_COMPLETENESS(true, "a leader has every entry that was committed before its term"),
  LINEARIZABILITY(true, "operations on each key appear atomic and in real-time order"),
  ACKNOWLEDGED_WRITES(/* alwaysChecked= */ true, "no acknowledged write is lost"),
  PHANTOM_WRITES(/* alwaysChecked= */ true, "no read returns a value that was never written"),
  DUPLICATE_WRITES(/* alwaysChecked= */ true, "no write takes effect twice"),
  CAUSALITY(/* alwaysChecked= */ false, "no session observes an effect before its cause"),
  READ_YOUR_WRITES(/* alwaysChecked= */ false, "a session's reads reflect its own writes"),
  MONOTONIC_READS(false, "a session never reads an older state than it has already read"),
  MONOTONIC_WRITES(false, "a session's writes take effect in the order they were issued"),
  CONVERGENCE(/* alwaysChecked= */ false, "all replicas of a key converge after faults end"),
  NO_LOST_UPDATES(true, "the value of each key descends from all its acknowledged updates"),
  ONE_SINGLETON(/* alwaysChecked= */ true, "no cluster singleton runs on two nodes at once"),
  ONE_ENTITY(/* alwaysChecked= */ true, "no sharded entity runs on two nodes at once"),
  OWN_INVARIANTS(/* alwaysChecked= */ true, "the invariants in a team's own code hold");

  private final boolean alwaysChecked;
  private final String meaning;

  Invariant(boolean alwaysChecked, String meaning) {

    this.alwaysChecked = alwaysChecked;
    this.meaning = meaning;
  }

  /** Whether a violation fails a run even without an expectation. */
  public boolean isAlwaysJudged() {
    return alwaysChecked;
  }

  /** A short description. */
  public String meaning() {
    return meaning;
  }
}
