/**
 * Judges alert rules on recorded history, and searches it for better thresholds.
 *
 * <p>The history is divided into an earlier period, on which settings are chosen, and a later one
 * that checks them, as the future will. {@code NoiseEdits} offers edits against noise, and {@code
 * Tightening} offers one for missed incidents in which the value stood out. Results come at two
 * costs. {@code Sweep} estimates a whole grid of thresholds and durations from values that are
 * evaluated once, for charts. {@code Trials} runs the real rule engine on a few edits, and only its
 * results are reported as measured.
 */
@NullMarked
package dev.skew.history.threshold;

import org.jspecify.annotations.NullMarked;
