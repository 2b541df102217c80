package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.stream.Stream;

/** Finds alerts on a condition that is false, which an object that stops reporting never has. */
final class UnknownStateCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    LintContext context = findings.context();
    if (!(rule instanceof Rule.Alerting)) {
      return;
    }
    for (VectorSelector read : selectors(rule.expression()).toList()) {
      KnownMetric known = context.known(read.metric());
      if (known.has("lost")
          && selects(read, known, "false")
          && findings.cannotFire(read, Range.exactly(0))
          && context
              .rules()
              .flatMap(each -> selectors(each.expression()))
              .noneMatch(each -> seesLoss(each, read.metric(), known))) {
        findings.add(
            "unknown-state",
            Effect.MISSES,
            read,
            known.remark() + ", and no other rule selects that",
            findings.replacing(read, withUnknown(read, known.text("states"))));
      }
    }
  }

  private static Expr withUnknown(VectorSelector read, String label) {
    return new VectorSelector(
        read.metric(),
        Stream.concat(
                read.matchers().stream().filter(each -> !each.name().equals(label)),
                Stream.of(LabelMatcher.of(LabelMatcher.Kind.MATCH, label, "false|unknown")))
            .toList(),
        read.shift(),
        read.span());
  }

  private static Stream<VectorSelector> selectors(Expr expression) {
    return ExprTrees.walk(expression, VectorSelector.class);
  }

  private static boolean seesLoss(VectorSelector read, String metric, KnownMetric known) {
    List<String> sign = known.list("lost");
    return read.metric().equals(metric)
        ? selects(read, known, "unknown") || selects(read, known, "true")
        : read.metric().equals(sign.get(0))
            && Selectors.accepts(read.matchers(), sign.get(1), sign.get(2));
  }

  private static boolean selects(VectorSelector read, KnownMetric known, String state) {
    return Selectors.accepts(read.matchers(), "condition", "Ready")
        && Selectors.accepts(read.matchers(), known.text("states"), state);
  }
}
