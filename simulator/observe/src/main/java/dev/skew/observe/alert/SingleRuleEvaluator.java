package dev.skew.observe.alert;

import dev.skew.observe.promql.PromqlResult.Sample;
import java.util.List;

/** Evaluates one rule and keeps its state between evaluations. */
interface SingleRuleEvaluator {

  Rule rule();

  /**
   * Processes the expression's result at one timestamp.
   *
   * @param sink receives alert transitions
   * @throws RuleException if the result is invalid for this rule
   */
  void evaluate(long atMillis, List<Sample> result, TransitionSink sink);

  /** Whether an empty result would change nothing. */
  boolean isIdle();

  /** Loses the state that a server keeps in memory, and writes nothing. */
  default void forget(long atMillis, TransitionSink sink) {}

  static SingleRuleEvaluator of(Rule rule, RuleGroup group, RuleSetup setup) {
    return rule instanceof Rule.Alerting alerting
        ? new AlertingRuleEvaluator(alerting, group, setup)
        : new RecordingRuleEvaluator((Rule.Recording) rule, group, setup);
  }
}
