/**
 * Fits the times and sizes of an incident's faults by running the simulation, and reports how far
 * the result is from the recorded metrics.
 *
 * <p>A detector sees a fault through scrapes and rate windows, so the times and sizes that it
 * reports are biased. The fit runs the same detectors on the simulated metrics, and adjusts the
 * faults until they report what they did for the recording. This corrects all findings at once, in
 * few runs. Coordinate descent spends the remaining budget on one parameter at a time, within the
 * range that the scrapes leave open.
 */
@NullMarked
package dev.skew.rehearse.incident.fit;

import org.jspecify.annotations.NullMarked;
