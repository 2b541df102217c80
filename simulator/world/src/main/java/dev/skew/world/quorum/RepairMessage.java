package dev.skew.world.quorum;

import dev.skew.kernel.TraceFields;
import dev.skew.world.clock.HybridTimestamp;
import java.util.List;

/** The messages with which a repair synchronizes one token range with one peer. */
sealed interface RepairMessage extends StoreMessage.OfRepair {

  /** The id of the coordinator's step. */
  long id();

  List<KeyedRow> rows();

  @Override
  default boolean carriesRows() {
    return !rows().isEmpty();
  }

  @Override
  default int sizeBytes() {
    return HEADER_BYTES + rows().stream().mapToInt(KeyedRow::sizeBytes).sum();
  }

  @Override
  default void describe(TraceFields fields) {
    fields.put("operation", id()).put("rows", rows().size());
  }

  @Override
  default void accept(int from, StoreMessageHandler handler) {
    handler.onRepair(from, this);
  }

  /**
   * The leaves of the coordinator's Merkle tree.
   *
   * @param isStream whether the coordinator only fetches rows
   */
  record Validate(
      HybridTimestamp sentAt, long id, int keyspace, int range, List<Long> leaves, boolean isStream)
      implements RepairMessage {

    @Override
    public String kind() {
      return "repair-validate";
    }

    @Override
    public List<KeyedRow> rows() {
      return List.of();
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + Long.BYTES * leaves.size();
    }
  }

  /** The leaves that differ, and the peer's rows under them. */
  record Difference(HybridTimestamp sentAt, long id, List<Integer> leaves, List<KeyedRow> rows)
      implements RepairMessage {

    @Override
    public String kind() {
      return "repair-difference";
    }
  }

  /** Rows that the receiver lacks. It acknowledges them, unless the id is {@link #UNAWAITED}. */
  record Stream(HybridTimestamp sentAt, long id, List<KeyedRow> rows) implements RepairMessage {

    static final long UNAWAITED = 0;

    @Override
    public String kind() {
      return "repair-stream";
    }
  }
}
