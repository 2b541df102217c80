package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/** Events of a repair coordinator. */
public sealed interface RepairEvent extends StoreEvent.OfMaintenance {

  /** The repair of some token ranges of a keyspace has started. */
  record Started(NodeId node, String keyspace, int ranges) implements RepairEvent {

    @Override
    public String kind() {
      return "repair-started";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("keyspace", keyspace).put("ranges", ranges);
    }
  }

  /** All replicas of the ranges have exchanged the rows that differed. */
  record Completed(NodeId node, String keyspace, long receivedRows, long sentRows)
      implements RepairEvent {

    @Override
    public String kind() {
      return "repair-completed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("keyspace", keyspace);
      fields.put("received-rows", receivedRows).put("sent-rows", sentRows);
    }
  }

  /**
   * A node has stopped fetching its ranges from other replicas.
   *
   * @param error empty if it has all of them
   */
  record Streamed(NodeId node, String keyspace, long rows, Reason error) implements RepairEvent {

    @Override
    public String kind() {
      return "stream-ended";
    }

    @Override
    public void describe(TraceFields fields) {
      fields
          .put("node", node.name())
          .put("keyspace", keyspace)
          .put("rows", rows)
          .putReason("reason", error);
    }
  }

  /** A repair has failed. The ranges before the failure stay repaired. */
  record Failed(NodeId node, String keyspace, Reason cause) implements RepairEvent {

    @Override
    public String kind() {
      return "repair-failed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("keyspace", keyspace).putReason("reason", cause);
    }
  }
}
