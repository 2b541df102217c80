/**
 * Decides when a sample of the traffic is enough. Each limited resource reports its load to a
 * {@link dev.skew.world.sampling.LoadGauge}, and {@link dev.skew.world.sampling.Sampling} has every
 * request simulated while one of them is near its limit. Imports kernel and topology.
 */
@NullMarked
package dev.skew.world.sampling;

import org.jspecify.annotations.NullMarked;
