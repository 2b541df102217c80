/**
 * Incidents on a server: stored timelines, and the simulations that analyze them.
 *
 * <p>{@link Incidents} is the entry point. Its methods block, and simulations run in the
 * background.
 */
@NullMarked
package dev.skew.serve.incident;

import org.jspecify.annotations.NullMarked;
