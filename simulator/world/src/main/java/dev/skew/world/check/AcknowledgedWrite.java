package dev.skew.world.check;

import dev.skew.world.topology.NodeId;

/**
 * A write or deletion of one key, which its client was told had succeeded.
 *
 * @param startNanos when the client began it
 * @param acknowledgedNanos when the client learned of its success
 */
public record AcknowledgedWrite(
    String key, NodeId client, long startNanos, long acknowledgedNanos) {}
