package dev.skew.world.sampling;

/**
 * A resource that was near its limit while only a sample of the requests was simulated. The harm to
 * users can then be much larger or smaller than the run shows.
 *
 * @param resource the resource, such as {@code the workers of api}
 * @param firstNanos the start of the first such period
 * @param lastNanos the end of the last one
 */
public record UnresolvedLimit(String resource, long firstNanos, long lastNanos) {}
