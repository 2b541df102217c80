/**
 * Drills: runs with hidden faults, in which responders earn medals for diagnosis and repair.
 *
 * <p>A {@link dev.skew.rehearse.drill.DrillMonitor} collects data during the run; {@link
 * dev.skew.rehearse.drill.Score#of} is a function of that data and of a {@link
 * dev.skew.rehearse.drill.DrillLog}. {@code ScoringPolicy} selects the rules. This package must not
 * import {@code serve}, and uses only virtual time.
 */
@NullMarked
package dev.skew.rehearse.drill;

import org.jspecify.annotations.NullMarked;
