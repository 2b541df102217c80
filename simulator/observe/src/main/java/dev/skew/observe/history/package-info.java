/**
 * Healthy history before a run.
 *
 * <p>{@link ScrapedHistory} computes it on demand by resampling a {@link HealthyRun}, and {@link
 * RecordedHistory} evaluates recording rules over it. Neither writes to the store of the run.
 */
@NullMarked
package dev.skew.observe.history;

import org.jspecify.annotations.NullMarked;
