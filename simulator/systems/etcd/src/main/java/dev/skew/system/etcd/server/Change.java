package dev.skew.system.etcd.server;

import org.jspecify.annotations.Nullable;

/**
 * One write to a key.
 *
 * @param before null if the key was created
 * @param after null if the key was deleted
 */
public record Change(
    long revision, String key, @Nullable KeyValue before, @Nullable KeyValue after) {}
