package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.stream.Stream;

/**
 * Finds alerts on {@code Ready} being false that miss an object which stops reporting, because its
 * condition is then unknown.
 */
final class UnknownStateCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    LintContext context = findings.context();
    if (!(rule instanceof Rule.Alerting)) {
      return;
    }
    for (VectorSelector read : selectors(rule.expression()).toList()) {
      KnownMetric known = context.known(read.metric());
      Trait.LostContact lost = known.trait(Trait.LostContact.class).orElse(null);
      Trait.States states = known.trait(Trait.States.class).orElse(null);
      if (lost == null || states == null) {
        continue;
      }
      boolean needsFalse =
          selects(read, states, "false") && findings.cannotFire(read, Range.exactly(0));
      Stream<VectorSelector> ofAllRules =
          context.rules().flatMap(each -> selectors(each.expression()));
      if (needsFalse && ofAllRules.noneMatch(each -> seesLoss(each, read.metric(), states, lost))) {
        findings.add(
            LintKind.UNKNOWN_STATE,
            Effect.MISSES,
            read,
            known.remark() + ", and no other rule selects that",
            findings.replacing(read, withUnknown(read, states.label())));
      }
    }
  }

  private static Expr withUnknown(VectorSelector read, String label) {
    return read.withMatchers(
        Stream.concat(
                read.matchers().stream().filter(each -> !each.name().equals(label)),
                Stream.of(LabelMatcher.of(LabelMatcher.Kind.MATCH, label, "false|unknown")))
            .toList());
  }

  private static Stream<VectorSelector> selectors(Expr expression) {
    return ExprTrees.walk(expression, VectorSelector.class);
  }

  /** Whether a selector reads a series that changes when the object stops reporting. */
  private static boolean seesLoss(
      VectorSelector read, String conditionMetric, Trait.States states, Trait.LostContact lost) {
    if (read.metric().equals(conditionMetric)) {
      return selects(read, states, "unknown") || selects(read, states, "true");
    }
    return read.metric().equals(lost.metric())
        && Selectors.accepts(read.matchers(), lost.label(), lost.value());
  }

  private static boolean selects(VectorSelector read, Trait.States states, String state) {
    return Selectors.accepts(read.matchers(), "condition", "Ready")
        && Selectors.accepts(read.matchers(), states.label(), state);
  }
}
