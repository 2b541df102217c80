package dev.skew.rehearse.scenario;

/**
 * What checkers judge with yes or no, during the run or after it. Those that any correct system
 * keeps are judged in every run, whether a scenario names them or not.
 */
public enum Invariant implements Labelled {
  ONE_LEADER_PER_TERM("one-leader-per-term", true, "no term has two leaders"),
  LOG_MATCHING(
      "log-matching", true, "Raft logs that share an entry are identical up to that entry"),
  COMMITTED_AGREEMENT(
      "committed-agreement", true, "no two nodes commit different entries at the same index"),
  COMMIT_MONOTONE("commit-monotone", true, "a node's commit index never decreases"),
  LEADER_COMPLETENESS(
      "leader-completeness", true, "a leader has every entry that was committed before its term"),
  LINEARIZABILITY(
      "linearizability",
      true,
      "operations on each key of the consensus group appear atomic and in real-time order"),
  ACKNOWLEDGED_WRITES("acknowledged-writes", true, "no acknowledged write is lost"),
  PHANTOM_WRITES("phantom-writes", true, "no read returns a value that was never written"),
  DUPLICATE_WRITES("duplicate-writes", true, "no write takes effect twice"),
  CAUSALITY("causality", false, "no session observes an effect before its cause"),
  READ_YOUR_WRITES("read-your-writes", false, "a session's reads reflect its own writes"),
  MONOTONIC_READS(
      "monotonic-reads", false, "a session never reads an older state than it has already read"),
  MONOTONIC_WRITES(
      "monotonic-writes", false, "a session's writes take effect in the order they were issued"),
  CONVERGENCE("convergence", false, "all replicas of a key converge after faults end");

  private final String label;
  private final boolean alwaysJudged;
  private final String meaning;

  Invariant(String label, boolean alwaysJudged, String meaning) {
    this.label = label;
    this.alwaysJudged = alwaysJudged;
    this.meaning = meaning;
  }

  @Override
  public String label() {
    return label;
  }

  /** Whether a run fails by it without being asked. */
  public boolean isAlwaysJudged() {
    return alwaysJudged;
  }

  /** What it says, in a few words. */
  public String meaning() {
    return meaning;
  }
}
