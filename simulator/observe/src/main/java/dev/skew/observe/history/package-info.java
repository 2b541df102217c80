/**
 * Healthy history before a run.
 *
 * <p>{@link ScrapedHistory} computes it on demand by resampling a {@link HealthyRun}, and {@link
 * RecordedHistory} evaluates recording rules over it. Neither writes to the store of the run.
 *
 * <p>A rule can look back for days, which would take too long to simulate. The past is instead
 * drawn from a short run without faults: {@code Resampling} fills it with random blocks of that
 * run's consecutive time slots, as in a block bootstrap. Blocks preserve short-term correlation,
 * and all series share one draw, so that ratios such as errors per request stay plausible. This
 * assumes a steady state, and {@code Stationarity} looks for signs that the run has none.
 */
@NullMarked
package dev.skew.observe.history;

import org.jspecify.annotations.NullMarked;
