/**
 * Evaluates alert rules on the recorded history of a real system.
 *
 * <p>{@link dev.skew.alerts.backtest.ReadPlan} lists the samples that the rules need, {@link
 * dev.skew.alerts.backtest.History} holds them, and {@link dev.skew.alerts.backtest.Backtest}
 * evaluates the rules. This package performs no I/O.
 */
@NullMarked
package dev.skew.alerts.backtest;

import org.jspecify.annotations.NullMarked;
