package dev.skew.history.overlay;

import dev.skew.history.backtest.History;
import dev.skew.observe.time.TimeRange;

/**
 * A fault that fires a rule.
 *
 * @param history the history, with the fault in its scraped series; stored output of rules is
 *     unchanged
 * @param range when the fault lasts; the rule fires in it
 */
public record FaultExample(History history, TimeRange range, String description) {}
