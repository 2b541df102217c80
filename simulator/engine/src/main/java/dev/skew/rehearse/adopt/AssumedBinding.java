package dev.skew.rehearse.adopt;

import dev.skew.world.meter.Signal;

/**
 * A binding that nothing but the name and the use of a metric supports.
 *
 * @param metric without the suffixes of a histogram
 * @param reason what it is taken to mean
 * @param yaml the entry of a profile that confirms it; empty if the profile has the entry, and only
 *     its {@code assumed} has to be removed
 */
public record AssumedBinding(String metric, Signal signal, String reason, String yaml) {}
