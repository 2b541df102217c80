/**
 * Evaluates alert rules on the recorded history of a real system.
 *
 * <p>{@link dev.skew.history.backtest.ReadPlan} lists the samples that the rules need, {@link
 * dev.skew.history.backtest.History} holds them, and {@link dev.skew.history.backtest.Backtest}
 * evaluates the rules. This package performs no I/O.
 *
 * <p>A rule that is silent for lack of data must not pass as quiet. The backtest therefore tracks,
 * through recording rules, when each alert had the series that it needs, and counts only that time
 * as tested. Exported samples lack staleness markers, so these are inferred from the timestamps;
 * otherwise a series would outlive its target by the lookback. Recording rules are evaluated again
 * if the history has their inputs, and their stored output is used if it does not.
 */
@NullMarked
package dev.skew.history.backtest;

import org.jspecify.annotations.NullMarked;
