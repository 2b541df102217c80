package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.Labels;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds conditions that overlook how an exporter encodes a limit, a peak or a state. */
final class GaugeCheck implements RuleLint.Check {

  /** Labels that select targets, and so say nothing about the limits of what these export. */
  private static final Set<String> OF_SCRAPE =
      Set.of("job", "cluster", "metrics_path", Labels.NAME);

  /** An alert with such a name probably reads a peak on purpose. */
  private static final Pattern ABOUT_PEAK = Pattern.compile("(?i).*(peak|water|max.?us).*");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    if (!(rule instanceof Rule.Alerting) || findings.cannotFire()) {
      return;
    }
    // A condition that is combined with another one counts as guarded.
    for (Expr condition : ExprTrees.alternatives(rule.expression())) {
      Comparison.filtering(condition)
          .filter(Comparison::isAbove)
          .ifPresent(comparison -> checkThreshold(rule, comparison, findings));
    }
    ExprTrees.walk(rule.expression(), Binary.class)
        .forEach(each -> checkState(rule, each, findings));
  }

  /** Checks a condition of the form {@code used / limit > share} or {@code used > limit}. */
  private static void checkThreshold(Rule rule, Comparison comparison, FindingCollector findings) {
    Expr used = comparison.operand();
    Expr limit = comparison.threshold();
    if (core(used) instanceof Binary ratio && ExprTrees.isDivision(ratio)) {
      used = ratio.left();
      limit = ratio.right();
    }
    checkLimit(used, limit, findings);
    checkPeak(rule, used, findings);
  }

  /** Strips constant factors and aggregations: the core of {@code 100 * max(x)} is {@code x}. */
  private static Expr core(Expr expression) {
    Expr bare = ExprTrees.withoutFactor(expression);
    if (ExprTrees.isDivision(bare) && !bare.children().get(1).readsSeries()) {
      return core(bare.children().get(0));
    }
    return ExprTrees.valueSource(bare).map(GaugeCheck::core).orElse(bare);
  }

  /** Reports a comparison with a limit that is 0 when no limit is set. */
  private static void checkLimit(Expr used, Expr limit, FindingCollector findings) {
    if (!(core(limit) instanceof VectorSelector divisor
        && core(used) instanceof VectorSelector dividend)) {
      return;
    }
    KnownMetric known = findings.context().known(divisor.metric());
    Trait.ZeroIfUnlimited zero = known.trait(Trait.ZeroIfUnlimited.class).orElse(null);
    if (zero == null
        || !zero.usageMetrics().contains(dividend.metric())
        || mergesOwners(limit, zero)) {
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
    if (zero.isUncertain() || selectsByName(divisor) || selectsByName(dividend)) {
      findings.note(LintKind.ZERO_DIVISOR, divisor, reason, suggestion);
    } else {
      findings.add(LintKind.ZERO_DIVISOR, Effect.NONE, divisor, reason, suggestion);
    }
  }

  /** A sum over several owners, such as containers, is 0 only if none of them has a limit. */
  private static boolean mergesOwners(Expr limit, Trait.ZeroIfUnlimited zero) {
    return ExprTrees.walk(limit, Aggregate.class)
        .anyMatch(
            aggregate ->
                zero.ownerLabels().stream().noneMatch(label -> ExprTrees.keeps(aggregate, label)));
  }

  /** Whether a selector picks certain objects, which the team may know to have limits. */
  private static boolean selectsByName(VectorSelector selector) {
    return selector.matchers().stream()
        .filter(each -> !OF_SCRAPE.contains(each.name()))
        .anyMatch(each -> !each.matches("any-name"));
  }

  /** Reports a threshold on a high-water mark, which never falls below it again. */
  private static void checkPeak(Rule rule, Expr value, FindingCollector findings) {
    if (!(core(value) instanceof VectorSelector selector)) {
      return;
    }
    Trait.Peak peak =
        findings.context().known(selector.metric()).trait(Trait.Peak.class).orElse(null);
    if (peak == null) {
      return;
    }
    String reason =
        selector.metric()
            + " is the highest value since the process started, so the alert keeps firing after a peak";
    String suggestion =
        peak.currentMetric()
            .map(
                name ->
                    new VectorSelector(
                        name, selector.matchers(), selector.shift(), selector.span()))
            .map(current -> findings.replacing(selector, current))
            .orElse("read a metric of the current value");
    if (ABOUT_PEAK.matcher(rule.name()).matches()) {
      findings.note(LintKind.HIGH_WATER_MARK, selector, reason, suggestion);
    } else {
      findings.add(LintKind.HIGH_WATER_MARK, Effect.NOISY, selector, reason, suggestion);
    }
  }

  /** Reports a test for 0 on all series for the states of an object, of which all but one are 0. */
  private static void checkState(Rule rule, Binary binary, FindingCollector findings) {
    Comparison comparison = Comparison.filtering(binary).orElse(null);
    if (comparison == null
        || !(comparison.operand().withoutParens() instanceof VectorSelector selector)) {
      return;
    }
    Trait.States states =
        findings.context().known(selector.metric()).trait(Trait.States.class).orElse(null);
    if (states != null
        && passesZeroButNotOne(comparison)
        && ExprTrees.labelsUsed(rule.expression()).noneMatch(states.label()::equals)) {
      findings.add(
          LintKind.ALWAYS_TRUE,
          findings.effectOf(binary, /* isAlwaysTrue= */ true),
          binary,
          "is always true: %s has a series for each %s, and all but one are 0"
              .formatted(selector.metric(), states.label()),
          "select one value of " + states.label());
    }
  }

  private static boolean passesZeroButNotOne(Comparison comparison) {
    if (!(comparison.threshold() instanceof NumberLiteral number)) {
      return false;
    }
    Range threshold = Range.exactly(number.value());
    return Range.exactly(0).alwaysPasses(comparison.operator(), threshold)
        && !Range.exactly(1).alwaysPasses(comparison.operator(), threshold);
  }
}
