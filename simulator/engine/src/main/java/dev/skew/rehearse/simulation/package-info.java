/**
 * The API for runs: a {@link dev.skew.rehearse.simulation.RunRequest} produces a {@link
 * dev.skew.rehearse.simulation.Report}, and a recording reproduces the run.
 *
 * <p>This package builds the world from a scenario and drives it. It may use everything in the
 * kernel, the world, {@code observe} and {@code rehearse.scenario}; it must not import {@code
 * serve}, print anything, or use the wall clock in a run.
 */
@NullMarked
package dev.skew.rehearse.simulation;

import org.jspecify.annotations.NullMarked;
