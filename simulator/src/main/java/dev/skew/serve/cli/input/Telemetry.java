package dev.skew.serve.cli.input;

import dev.skew.observe.telemetry.SeriesSource;

/**
 * What queries read.
 *
 * @param firstMillis when the oldest sample was taken, since the epoch
 * @param lastMillis when the newest one was
 */
public record Telemetry(SeriesSource series, long firstMillis, long lastMillis) {}
