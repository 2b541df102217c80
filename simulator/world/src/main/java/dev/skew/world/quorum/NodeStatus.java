package dev.skew.world.quorum;

import java.util.Optional;

/**
 * The settings that an operator can change on a running node, and its maintenance in progress.
 *
 * @param compaction the running one, if any
 */
public record NodeStatus(
    boolean isHandoffEnabled,
    long readTimeoutNanos,
    long writeTimeoutNanos,
    boolean isCompactionAutomatic,
    long compactionBytesPerSecond,
    Optional<Progress> compaction,
    boolean isRepairing) {

  /** The progress of a compaction through its input. */
  public record Progress(String keyspace, long mergedBytes, long inputBytes) {}
}
