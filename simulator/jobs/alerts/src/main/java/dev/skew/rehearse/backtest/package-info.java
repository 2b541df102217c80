/**
 * Evaluates alert rules on the recorded history of a real system.
 *
 * <p>{@link dev.skew.rehearse.backtest.ReadPlan} lists the samples that the rules need, {@link
 * dev.skew.rehearse.backtest.History} holds them, and {@link dev.skew.rehearse.backtest.Backtest}
 * evaluates the rules. This package performs no I/O.
 */
@NullMarked
package dev.skew.rehearse.backtest;

import org.jspecify.annotations.NullMarked;
