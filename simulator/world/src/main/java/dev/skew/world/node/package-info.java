/**
 * Machines: thin actors that run the server processes.
 *
 * <p>{@link dev.skew.world.node.NodeActor} is a machine with a CPU, a clock and a disk, on which a
 * {@link dev.skew.world.node.NodeProcess} runs. {@link dev.skew.world.node.NodeHandle} exposes its
 * state to observers. Imports the kernel and lower world packages; must not import workload, fault,
 * check or anything above.
 */
@NullMarked
package dev.skew.world.node;

import org.jspecify.annotations.NullMarked;
