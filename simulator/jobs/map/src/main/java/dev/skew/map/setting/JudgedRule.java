package dev.skew.map.setting;

import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.verdict.Credit;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.Severity;

/**
 * A judged rule with its runs.
 *
 * @param score the score of the rule as written, in all runs
 * @param isNoisy whether it fires without a fault, in the runs or on a history
 */
public record JudgedRule(
    RuleRuns runs,
    AlertFacts facts,
    RuleShape shape,
    Verdict verdict,
    Score score,
    boolean isNoisy) {

  boolean isHeartbeat() {
    return runs.rule().isHeartbeat();
  }

  /** A candidate would read the state of the original alert instead of its own. */
  boolean readsAlerts() {
    return ExpressionTraits.metrics(runs.rule().expression()).stream()
        .anyMatch(each -> each.startsWith("ALERTS"));
  }

  /** Whether the runs can say anything about another threshold or {@code for}. */
  boolean isTunable() {
    return runs.isSimulated()
        && !isHeartbeat()
        && runs.credit() != Credit.NONE
        && !hasOtherDefect();
  }

  /** Whether the rule is wrong in a way that another threshold or {@code for} would only hide. */
  private boolean hasOtherDefect() {
    boolean firesWithoutCredit = runs.credit() != Credit.FULL && !score.isSilent() && !isNoisy;
    return verdict.isLogicError()
        || (verdict.kind() != Verdict.Kind.ALWAYS_FIRES
            && (firesWithoutCredit || facts.proof().isPresent()));
  }

  /** Whether a threshold that fits the simulation need not fit the user's system. */
  boolean isThresholdAssumed() {
    return facts.isPlanned() && shape.dependsOnLoad();
  }

  /** Whether the other rule may leave a fault to this one. */
  boolean canStandInFor(JudgedRule other) {
    return !isNoisy && Severity.of(runs.rule()).compareTo(Severity.of(other.runs.rule())) >= 0;
  }
}
