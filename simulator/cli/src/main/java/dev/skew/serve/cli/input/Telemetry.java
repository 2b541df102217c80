package dev.skew.serve.cli.input;

import dev.skew.observe.telemetry.SeriesSource;

/**
 * The time series available to queries.
 *
 * @param firstMillis the Unix time of the oldest sample
 * @param lastMillis the Unix time of the newest sample
 */
public record Telemetry(SeriesSource series, long firstMillis, long lastMillis) {}
