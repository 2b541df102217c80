package dev.skew.rehearse.scene;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.OptionalLong;

/**
 * The replication of one write.
 *
 * @param coordinator the store node or consensus leader that sent the copies
 * @param subject the key or log entry
 * @param startNanos when the first copy was sent
 * @param quorumNanos when the coordinator saw a quorum; empty if it gave up
 * @param copies the delivered copies, in arrival order
 */
public record WriteTrace(
    NodeId coordinator,
    String subject,
    long startNanos,
    OptionalLong quorumNanos,
    List<Copy> copies) {

  public WriteTrace {
    copies = List.copyOf(copies);
  }

  /**
   * A copy sent to a replica.
   *
   * @param acknowledgedNanos when its acknowledgment arrived; empty if it has not
   */
  public record Copy(
      NodeId to, long sentNanos, long arrivedNanos, OptionalLong acknowledgedNanos) {}

  /** Whether every copy that arrived was acknowledged. */
  boolean isFullyAcknowledged() {
    return copies.stream().allMatch(copy -> copy.acknowledgedNanos().isPresent());
  }
}
