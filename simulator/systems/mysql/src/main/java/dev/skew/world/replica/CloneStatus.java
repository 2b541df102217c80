package dev.skew.world.replica;

import dev.skew.world.topology.NodeId;

/** The row of {@code performance_schema.clone_status}. */
public record CloneStatus(NodeId donor, State state, SqlError error) {

  /** The column {@code STATE}. */
  public enum State {
    IN_PROGRESS("In Progress"),
    COMPLETED("Completed"),
    FAILED("Failed");

    private final String label;

    State(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }
}
