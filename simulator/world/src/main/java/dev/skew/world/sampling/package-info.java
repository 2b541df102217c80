/**
 * Decides when a sample of the traffic is enough. Each limited resource reports its load to a
 * {@link dev.skew.world.sampling.LoadGauge}, and {@link dev.skew.world.sampling.Sampling} has every
 * request simulated while one of them is near its limit. Imports kernel and topology.
 *
 * <p>In a sample, one simulated request stands for many real ones. That is accurate while requests
 * do not compete, but near a limit the result depends on how single requests queue, time out and
 * retry. Each gauge is a leaky bucket that drains at 70% of its resource's capacity, so the burst
 * of one sampled request does not count as overload. When a bucket overflows, every request is
 * simulated until all resources have been calm for 15 seconds. That time doubles, up to four
 * minutes, if the limit returns soon, since the sample itself may have caused it. If the rate is
 * too high to simulate in full, the run keeps its sample and reports an {@link
 * dev.skew.world.sampling.UnresolvedLimit}.
 */
@NullMarked
package dev.skew.world.sampling;

import org.jspecify.annotations.NullMarked;
