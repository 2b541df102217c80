/**
 * Evaluates alert rules against simulated faults, routine events and history.
 *
 * <p>A {@link dev.skew.rehearse.tune.Tuner} plans {@link dev.skew.rehearse.tune.TuningTrial}s and
 * turns their outcomes into the scores and recommendations of a {@link
 * dev.skew.rehearse.tune.Tuning}. This package must not import {@code serve}, read files, print or
 * start threads.
 */
@NullMarked
package dev.skew.rehearse.tune;

import org.jspecify.annotations.NullMarked;
