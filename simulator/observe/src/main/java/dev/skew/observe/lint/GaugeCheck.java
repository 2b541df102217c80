package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.Labels;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds conditions that overlook how an exporter encodes a limit, a peak or a state. */
final class GaugeCheck implements RuleLint.Check {

  /** Labels that select targets, and so say nothing about the limits of what these export. */
  private static final Set<String> OF_SCRAPE =
      Set.of("job", "cluster", "metrics_path", Labels.NAME);

  private static final Pattern ABOUT_PEAK = Pattern.compile("(?i).*(peak|water|max.?us).*");

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    if (!(rule instanceof Rule.Alerting) || findings.cannotFire()) {
      return;
    }
    // A condition that is combined with another one counts as guarded.
    for (Expr condition : ExprTrees.alternatives(rule.expression())) {
      Comparison.filtering(condition)
          .filter(Comparison::isAbove)
          .ifPresent(
              each -> {
                Expr value = core(each.operand());
                boolean isRatio = ExprTrees.isDivision(value);
                Expr used = isRatio ? value.children().get(0) : each.operand();
                checkLimit(used, isRatio ? value.children().get(1) : each.threshold(), findings);
                checkPeak(rule, used, findings);
              });
    }
    ExprTrees.walk(rule.expression(), Binary.class)
        .forEach(each -> checkState(rule, each, findings));
  }

  /** An expression without what only scales or aggregates its values. */
  private static Expr core(Expr expression) {
    Expr bare = ExprTrees.withoutFactor(expression);
    if (ExprTrees.isDivision(bare) && !bare.children().get(1).readsSeries()) {
      return core(bare.children().get(0));
    }
    return ExprTrees.valueSource(bare).map(GaugeCheck::core).orElse(bare);
  }

  private static void checkLimit(Expr used, Expr limit, FindingCollector findings) {
    if (!(core(limit) instanceof VectorSelector divisor
        && core(used) instanceof VectorSelector dividend)) {
      return;
    }
    KnownMetric known = findings.context().known(divisor.metric());
    // A sum over several owners is 0 only if none of them has a limit.
    if (!known.list("zero").contains(dividend.metric())
        || !ExprTrees.walk(limit, Aggregate.class)
            .allMatch(
                each -> known.list("per").stream().anyMatch(name -> ExprTrees.keeps(each, name)))) {
      return;
    }
    String reason =
        "%s is 0 %s, and any usage then exceeds the threshold"
            .formatted(divisor.metric(), known.remark());
    Expr guarded =
        ExprTrees.walk(limit, Expr.MatrixSelector.class).findAny().isPresent() ? limit : divisor;
    String suggestion =
        findings.replacing(
            guarded,
            ExprEdits.binary(
                guarded, BinaryOperator.GREATER, new NumberLiteral(0, guarded.span())));
    if (known.has("unsure") || selectsByName(divisor) || selectsByName(dividend)) {
      findings.note("zero-divisor", divisor, reason, suggestion);
    } else {
      findings.add("zero-divisor", Effect.NONE, divisor, reason, suggestion);
    }
  }

  private static boolean selectsByName(VectorSelector selector) {
    return selector.matchers().stream()
        .filter(each -> !OF_SCRAPE.contains(each.name()))
        .anyMatch(each -> !each.matches("any-name"));
  }

  private static void checkPeak(Rule rule, Expr value, FindingCollector findings) {
    if (core(value) instanceof VectorSelector peak
        && findings.context().known(peak.metric()).has("peak")) {
      String current = findings.context().known(peak.metric()).text("peak");
      String reason =
          peak.metric()
              + " is the highest value since the process started, so the alert keeps firing after a peak";
      String suggestion =
          current.isEmpty()
              ? "read a metric of the current value"
              : findings.replacing(
                  peak, new VectorSelector(current, peak.matchers(), peak.shift(), peak.span()));
      if (ABOUT_PEAK.matcher(rule.name()).matches()) {
        findings.note("high-water-mark", peak, reason, suggestion);
      } else {
        findings.add("high-water-mark", Effect.NOISY, peak, reason, suggestion);
      }
    }
  }

  /** Of the series for the states of an object, all but one are 0. */
  private static void checkState(Rule rule, Binary binary, FindingCollector findings) {
    Comparison comparison = Comparison.filtering(binary).orElse(null);
    if (comparison != null
        && ExprTrees.stripParens(comparison.operand()) instanceof VectorSelector selector
        && comparison.threshold() instanceof NumberLiteral threshold) {
      String label = findings.context().known(selector.metric()).text("states");
      Range limit = Range.exactly(threshold.value());
      if (!label.isEmpty()
          && Range.exactly(0).alwaysPasses(comparison.operator(), limit)
          && !Range.exactly(1).alwaysPasses(comparison.operator(), limit)
          && ExprTrees.labelsUsed(rule.expression()).noneMatch(label::equals)) {
        findings.add(
            "always-true",
            findings.effectOf(binary, true),
            binary,
            "is always true: %s has a series for each %s, and all but one are 0"
                .formatted(selector.metric(), label),
            "select one value of " + label);
      }
    }
  }
}
