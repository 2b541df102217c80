package dev.skew.alerts.threshold;

import dev.skew.alerts.backtest.RuleResult;
import dev.skew.observe.alert.Rule;

/**
 * A setting that the rule engine has evaluated on the history.
 *
 * @param result of the rule that would be written
 */
record Trial(Sweep.Setting setting, RuleResult result, Scorecard card) {

  Rule.Alerting rule() {
    return result.rule();
  }
}
