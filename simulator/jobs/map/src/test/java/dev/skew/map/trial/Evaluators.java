package dev.skew.map.trial;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Builds evaluators of rules as they are written. */
public final class Evaluators {

  private Evaluators() {}

  public static RuleEvaluator of(
      RuleSet ruleSet,
      boolean variesThresholds,
      Function<Rule.Alerting, Optional<String>> untested) {
    return new RuleEvaluator(
        ruleSet, variesThresholds, untested, List.of(RuleView.of(ruleSet.groups())));
  }
}
