/**
 * Decides from the outcomes so far which runs are still needed.
 *
 * <p>A coverage map could run every fault in every size, with every seed and every assumed setting.
 * {@code MapRuns} instead hands out batches in three stages, so that the most important results
 * come first: the total loss of each component, then the other faults, and then reruns under other
 * values of the assumed settings. Each family of faults runs from its largest size downward, until
 * a size does no harm. A fault is rerun only for the settings on the path that it strained. Each
 * run is compared with an idle run of the same seed, so that an alert that would have fired anyway
 * earns no credit.
 *
 * <p>A quick map also ends a run once it is steady, and adds seeds only if {@code RunDoubts} finds
 * that chance could change the outcome. It first tries its shortcuts on the healthy system, and
 * drops them if they fire an alert that is otherwise silent.
 */
@NullMarked
package dev.skew.map.schedule;

import org.jspecify.annotations.NullMarked;
