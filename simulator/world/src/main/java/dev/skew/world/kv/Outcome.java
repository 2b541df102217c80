package dev.skew.world.kv;

/** The outcome of an operation as its client knows it (Maelstrom's error classes). */
public enum Outcome {
  OK("ok"),
  /** Definitely did not and will not take effect: rejected, or a failed comparison. */
  FAILED("failed"),
  /** Indeterminate, as after a timeout: it may have taken effect, or may do so later. */
  UNKNOWN("unknown");

  private final String label;

  Outcome(String label) {
    this.label = label;
  }

  /** The name in traces. */
  public String label() {
    return label;
  }
}
