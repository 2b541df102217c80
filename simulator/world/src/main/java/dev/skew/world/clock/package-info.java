/**
 * Physical and logical clocks of nodes. Imports only kernel and topology.
 *
 * <p>{@link dev.skew.world.clock.WallTime} is true time, and a {@link
 * dev.skew.world.clock.NodeClock} is one machine's clock; a {@link
 * dev.skew.world.clock.TimeProgram} synchronizes the two, and {@link dev.skew.world.clock.TrueTime}
 * bounds their difference. {@link dev.skew.world.clock.HybridLogicalClock} and {@link
 * dev.skew.world.clock.VectorClock} order events without synchronized clocks. The package uses no
 * Pekko, I/O or system clock: time is an argument.
 */
@NullMarked
package dev.skew.world.clock;

import org.jspecify.annotations.NullMarked;
