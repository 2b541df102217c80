package dev.skew.world.kv;

/** The consistency level of a read. */
public enum Consistency {
  /** Reflects every write acknowledged before the read began. */
  LINEARIZABLE("linearizable"),
  /** The state that the receiving node has applied. */
  SERIALIZABLE("serializable"),
  /** The store's read quorum of replicas. */
  QUORUM("quorum"),
  /** One replica. */
  ONE("one"),
  /** Every replica. */
  ALL("all"),
  /** A service's read, with no guarantee. */
  PLAIN("read");

  private final String label;

  Consistency(String label) {
    this.label = label;
  }

  /** The name in scenarios and traces. */
  public String label() {
    return label;
  }
}
