package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Optional;

/** Notes a metric that its exporter has only with a setting that is off by default. */
final class OptInCheck implements RuleLint.Check {

  private static final LintKind CHECK = LintKind.OPT_IN_METRIC;

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    LintContext context = findings.context();
    boolean noticesAbsence =
        ExprTrees.walk(rule.expression(), Expr.Call.class)
            .filter(call -> call.function().name().startsWith("absent"))
            .anyMatch(call -> firstOptIn(call, context).isPresent());
    VectorSelector selector = firstOptIn(rule.expression(), context).orElse(null);
    if (selector != null && !noticesAbsence) {
      KnownMetric known = context.known(selector.metric());
      findings.note(
          CHECK,
          selector,
          "%s exists only with %s, which is off by default"
              .formatted(selector.metric(), known.trait(Trait.OptIn.class).orElseThrow().setting()),
          "check that your Prometheus has it"
              + (known.remark().isEmpty() ? "" : "; " + known.remark()));
    }
  }

  private static Optional<VectorSelector> firstOptIn(Expr expression, LintContext context) {
    return ExprTrees.walk(expression, VectorSelector.class)
        .filter(each -> context.known(each.metric()).has(Trait.OptIn.class))
        .findFirst();
  }
}
