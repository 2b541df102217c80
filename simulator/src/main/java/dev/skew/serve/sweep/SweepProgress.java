package dev.skew.serve.sweep;

import org.jspecify.annotations.Nullable;

/**
 * How far a sweep is.
 *
 * @param seeds how many there are
 * @param firstFailingSeed null while none has failed
 */
record SweepProgress(
    String id,
    int model,
    String scenario,
    long seeds,
    long done,
    long failed,
    @Nullable Long firstFailingSeed,
    boolean isOver) {}
