/**
 * Fits the times and sizes of an incident's faults by running the simulation, and reports how far
 * the result is from the recorded metrics.
 */
@NullMarked
package dev.skew.rehearse.incident.fit;

import org.jspecify.annotations.NullMarked;
