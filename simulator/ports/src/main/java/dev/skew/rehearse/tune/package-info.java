/**
 * Evaluates alert rules against simulated faults, routine events and history. This package holds
 * what a system contributes to a tuning: its topologies, faults and routine events.
 *
 * <p>The subpackages analyze rules ({@code rule}), run and score them ({@code trial}), recommend
 * settings ({@code advice}) and present the result ({@code report}).
 */
@NullMarked
package dev.skew.rehearse.tune;

import org.jspecify.annotations.NullMarked;
