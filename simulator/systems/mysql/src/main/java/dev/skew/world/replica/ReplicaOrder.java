package dev.skew.world.replica;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;

/** An operator command on a server. */
public sealed interface ReplicaOrder extends WireMessage {

  @Override
  default String kind() {
    return "replica-order";
  }

  @Override
  default int sizeBytes() {
    return 100;
  }

  @Override
  default void describe(TraceFields fields) {
    fields.put("order", OrderCodes.of(this));
  }

  /** {@code STOP REPLICA IO_THREAD} or {@code SQL_THREAD}. */
  record Stop(ReplicaThread thread) implements ReplicaOrder {}

  /** {@code START REPLICA IO_THREAD} or {@code SQL_THREAD}. */
  record Start(ReplicaThread thread) implements ReplicaOrder {}

  /** {@code CHANGE REPLICATION SOURCE TO SOURCE_DELAY = ...} (manual 17.4.11). */
  record Delay(long nanos) implements ReplicaOrder {}

  /** Restores the configured {@code SOURCE_DELAY}. */
  record UsualDelay() implements ReplicaOrder {}

  /** {@code SET GLOBAL super_read_only = ...}. */
  record ReadOnly(boolean isOn) implements ReplicaOrder {}

  /** {@code CHANGE REPLICATION SOURCE TO} and {@code START REPLICA}. */
  record Follow(NodeId source) implements ReplicaOrder {}

  /**
   * Become the primary: {@code setPrimaryInstance()} of MySQL Shell's ReplicaSet or, if forced,
   * {@code forcePrimaryInstance()}, which does not involve the old primary.
   */
  record Promote(boolean isForced) implements ReplicaOrder {}

  /**
   * Become a replica: {@code addInstance()} of MySQL Shell's ReplicaSet.
   *
   * @param copied whether to clone the source instead of replaying its log
   */
  record Join(NodeId source, boolean copied) implements ReplicaOrder {}

  /** Leave the replica set: {@code removeInstance()}, {@code RESET REPLICA ALL}. */
  record Leave() implements ReplicaOrder {}

  /** {@code CLONE INSTANCE FROM} the source (manual 5.6.7), and replicate from there on. */
  record Rebuild() implements ReplicaOrder {}
}
