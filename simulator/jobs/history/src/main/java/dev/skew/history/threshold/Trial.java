package dev.skew.history.threshold;

import dev.skew.history.backtest.RuleResult;
import dev.skew.history.edit.Edit;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.judge.score.Scorecard;
import dev.skew.observe.alert.Rule;
import java.util.List;

/**
 * An edit that the rule engine has evaluated on the history.
 *
 * @param result the result of the rule that would be written
 * @param lost the episodes other than noise that it gives up
 */
record Trial(Edit edit, RuleResult result, Scorecard card, List<MarkedEpisode> lost) {

  Rule.Alerting rule() {
    return result.rule();
  }
}
