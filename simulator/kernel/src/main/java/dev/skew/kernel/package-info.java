/**
 * Virtual time, event ordering, randomness and tracing, on which all other packages build.
 *
 * <p>{@link dev.skew.kernel.EventQueue} is the only source of time, {@link dev.skew.kernel.Seed}
 * the only source of randomness, and {@link dev.skew.kernel.Trace} the only record of events. This
 * package uses no other Skew package, Pekko, {@code java.io}, threads or wall clock.
 *
 * <p>A run is a loop on one thread: take the earliest event, set the time to its due time, and run
 * it. Nothing waits, so idle time costs nothing. Events with the same due time run in the order in
 * which they were scheduled, which leaves no choice to the machine. Each consumer of randomness
 * forks its own stream from the seed by purpose and name. With one shared stream, a single further
 * draw would shift all later ones, and a run with a fault could not be compared with the same run
 * without it.
 */
@NullMarked
package dev.skew.kernel;

import org.jspecify.annotations.NullMarked;
