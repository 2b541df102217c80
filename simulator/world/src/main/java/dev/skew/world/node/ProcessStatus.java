package dev.skew.world.node;

/** The state of a machine's process. */
enum ProcessStatus {
  DOWN("down"),
  BOOTING("booting"),
  RUNNING("running"),
  PAUSED("paused");

  private final String label;

  ProcessStatus(String label) {
    this.label = label;
  }

  /** The name in traces. */
  String label() {
    return label;
  }
}
