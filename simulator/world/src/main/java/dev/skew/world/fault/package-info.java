/**
 * The fault model: commands, node selectors and timelines as plain values, and {@link
 * dev.skew.world.fault.FaultTargets}, the port through which faults reach machines and links.
 *
 * <p>The records of the released faults are here because the Java API exposes them. Their syntax
 * and behavior are declared by the systems, and a new fault keeps its record beside its
 * declaration.
 */
@NullMarked
package dev.skew.world.fault;

import org.jspecify.annotations.NullMarked;
