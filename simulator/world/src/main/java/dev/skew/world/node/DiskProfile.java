package dev.skew.world.node;

import dev.skew.world.network.Latency;

/**
 * The characteristics of a disk.
 *
 * @param append the latency of appending a record
 * @param fsync the latency of making appended records durable
 * @param capacityBytes the size at which it is full
 * @param device the underlying device; several logs may share one
 */
public record DiskProfile(Latency append, Latency fsync, long capacityBytes, DiskDevice device) {}
