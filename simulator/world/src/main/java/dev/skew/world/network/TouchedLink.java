package dev.skew.world.network;

import dev.skew.world.topology.NodeId;

/**
 * A directed link affected by a fault.
 *
 * @param isCut whether it is partitioned
 * @param delayNanos the mean delay that faults add
 * @param lossRatio the fraction of packets that faults drop, from 0 to 1
 */
public record TouchedLink(
    NodeId from, NodeId to, boolean isCut, long delayNanos, double lossRatio) {}
