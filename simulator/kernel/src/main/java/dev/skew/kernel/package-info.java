/**
 * Virtual time, event ordering, randomness and tracing, on which all other packages build.
 *
 * <p>{@link dev.skew.kernel.EventQueue} is the only source of time, {@link dev.skew.kernel.Seed}
 * the only source of randomness, and {@link dev.skew.kernel.Trace} the only record of events. This
 * package uses no other Skew package, Pekko, {@code java.io}, threads or wall clock.
 */
@NullMarked
package dev.skew.kernel;

import org.jspecify.annotations.NullMarked;
