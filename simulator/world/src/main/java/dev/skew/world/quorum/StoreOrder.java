package dev.skew.world.quorum;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** An operator command that runs on one store node, as with nodetool. */
public sealed interface StoreOrder extends WireMessage {

  @Override
  default int sizeBytes() {
    return 100;
  }

  /**
   * Merge the siblings of the keys whose conflicts the node owns.
   *
   * @param keyspace empty for all
   * @param key empty for all
   */
  record Merge(String keyspace, String key, Keep keep) implements StoreOrder {

    @Override
    public String kind() {
      return "merge-order";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("keyspace", keyspace).put("key", key).put("keep", keep.toString());
    }
  }

  /**
   * Selects the result of a merge.
   *
   * @param policy applies if {@code writer} is null
   * @param writer the node whose version is kept
   */
  record Keep(MergePolicy policy, @Nullable NodeId writer) {

    public static Keep by(MergePolicy policy) {
      return new Keep(policy, null);
    }

    public static Keep versionOf(NodeId writer) {
      return new Keep(MergePolicy.MANUAL, writer);
    }

    @Override
    public String toString() {
      return writer == null ? policy.label() : writer.name();
    }
  }

  /** Write the memtables to SSTables. */
  record Flush() implements StoreOrder {

    @Override
    public String kind() {
      return "flush-order";
    }

    @Override
    public void describe(TraceFields fields) {}
  }

  /**
   * Merge all SSTables of a keyspace into one.
   *
   * @param keyspace empty for all
   */
  record Compact(String keyspace) implements StoreOrder {

    @Override
    public String kind() {
      return "compact-order";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("keyspace", keyspace);
    }
  }

  /**
   * Synchronize the node's ranges with their other replicas.
   *
   * @param keyspace empty for all
   * @param isPrimaryOnly whether only the ranges of which the node is the first replica
   */
  record Repair(String keyspace, boolean isPrimaryOnly) implements StoreOrder {

    @Override
    public String kind() {
      return "repair-order";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("keyspace", keyspace).put("primary-only", isPrimaryOnly);
    }
  }

  /** Fetch the node's ranges from one live replica each, and send that replica nothing. */
  record Rebuild() implements StoreOrder {

    @Override
    public String kind() {
      return "rebuild-order";
    }

    @Override
    public void describe(TraceFields fields) {}
  }

  /** Make the peers mark the node as down at once. */
  record AnnounceShutdown() implements StoreOrder {

    @Override
    public String kind() {
      return "shutdown-order";
    }

    @Override
    public void describe(TraceFields fields) {}
  }

  /** Start or stop keeping new hints, until the process restarts. */
  record Handoff(boolean isEnabled) implements StoreOrder {
    @Override
    public String kind() {
      return "handoff-order";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("enabled", isEnabled);
    }
  }

  /** Change how long the node waits for replicas, until the process restarts. */
  record SetTimeout(boolean isWrite, long nanos) implements StoreOrder {
    @Override
    public String kind() {
      return "timeout-order";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("write", isWrite).put("nanos", nanos);
    }
  }

  /** Flush, and neither send nor receive until the process restarts. */
  record Drain() implements StoreOrder {
    @Override
    public String kind() {
      return "drain-order";
    }

    @Override
    public void describe(TraceFields fields) {}
  }
}
