package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import java.util.List;

/** Finds conditions that are never true, always true, or true only while all requests succeed. */
final class RangeCheck implements RuleLint.Check {
  /** A lower threshold may well be meant for a factor, such as that of a compression. */
  private static final double LOWEST_PERCENTAGE = 50;

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    RangeAnalysis ranges = findings.context().ranges();
    for (Binary binary : ExprTrees.walk(rule.expression(), Binary.class).toList()) {
      if (binary.operator().isSet() && ranges.isContradiction(binary)) {
        findings.add(
            binary,
            new Flaw(
                LintKind.CONTRADICTION,
                never(rule, findings)
                    + (binary.operator() == BinaryOperator.AND
                        ? "no value satisfies both conditions"
                        : "unless removes every series"),
                "correct one of the conditions"));
      } else if (binary.operator().isComparison()
          && binary.children().stream().noneMatch(each -> ranges.of(each).isFlawed())) {
        checkThreshold(rule, binary, findings);
      }
    }
    if (rule instanceof Rule.Alerting) {
      checkDirection(rule.expression(), findings);
    }
  }

  private static void checkThreshold(Rule rule, Binary binary, FindingCollector findings) {
    RangeAnalysis ranges = findings.context().ranges();
    Comparison comparison = Comparison.of(binary);
    Range operand = ranges.of(comparison.operand());
    if (!ranges.of(binary).isFlawed()) {
      if (rule instanceof Rule.Alerting && comparison.isAlwaysTrue(ranges)) {
        checkAlwaysTrue(rule, binary, findings);
      } else {
        checkPercentage(binary, findings);
      }
    } else if (ExprTrees.hasEqualOperands(binary)) {
      String reason = never(rule, findings) + "both operands are the same";
      findings.add(binary, new Flaw(LintKind.CONTRADICTION, reason, "correct one of the operands"));
    } else if (Timestamps.neverPasses(binary, ranges)) {
      String reason = never(rule, findings) + Timestamps.REASON;
      findings.add(
          binary,
          new Flaw(
              LintKind.UNREACHABLE_THRESHOLD,
              reason,
              "remove the comparison, and wait with for instead"));
    } else if (MatchingCheck.flaw(binary, findings.context()).isEmpty()
        // Recording rules compare constants, such as an objective, to switch themselves off.
        && (rule instanceof Rule.Alerting || !operand.isExact())) {
      String reason = never(rule, findings) + operand.explanation();
      if (comparison.threshold().readsSeries()) {
        reason += "; the threshold is " + ranges.of(comparison.threshold()).limits();
      }
      if (isCoveredByAbsence(rule, binary)) {
        findings.note(
            LintKind.UNREACHABLE_THRESHOLD,
            binary,
            reason,
            "remove this comparison; the call of absent already detects that case");
      } else {
        findings.add(
            binary, new Flaw(LintKind.UNREACHABLE_THRESHOLD, reason, suggestion(binary, findings)));
      }
    }
  }

  /**
   * Whether an alternative covers the absence of the series, as in {@code count(x) < 1 or
   * absent(x)}.
   */
  private static boolean isCoveredByAbsence(Rule rule, Binary binary) {
    Comparison comparison = Comparison.of(binary);
    List<Expr> alternatives = ExprTrees.alternatives(rule.expression());
    return !comparison.isAbove()
        && alternatives.contains(binary)
        && comparison.operand().withoutParens() instanceof Expr.Aggregate count
        && alternatives.stream()
            .map(Comparison::unfiltered)
            .anyMatch(
                each ->
                    ExprTrees.isCall(each, ConditionCheck.ABSENCE)
                        && each.children().contains(count.operand()));
  }

  /** By convention, a metric that ends in {@code _ratio} is a fraction, but some are factors. */
  private static void checkPercentage(Binary binary, FindingCollector findings) {
    Comparison comparison = Comparison.of(binary);
    if (comparison.isAbove()
        && comparison.threshold() instanceof NumberLiteral number
        && number.value() >= LOWEST_PERCENTAGE
        && number.value() < 100
        && valuesOf(comparison.operand()) instanceof Expr.VectorSelector selector
        && selector.metric().endsWith("_ratio")
        && findings.context().recordingRules().count(selector.metric()) == 0) {
      findings.noteLikelyEmpty(
          LintKind.UNREACHABLE_THRESHOLD,
          binary,
          "%s is named like a ratio from 0 to 1, but is compared with %s"
              .formatted(selector.metric(), Range.text(number.value())),
          asFraction(number, findings));
    }
  }

  private static Expr valuesOf(Expr expression) {
    Expr bare = expression.withoutParens();
    return ExprTrees.valueSource(bare).map(RangeCheck::valuesOf).orElse(bare);
  }

  private static String asFraction(NumberLiteral percent, FindingCollector findings) {
    return findings.replacing(
        percent, new NumberLiteral(Range.rounded(percent.value() / 100), percent.span()));
  }

  private static String never(Rule rule, FindingCollector findings) {
    return rule instanceof Rule.Alerting && findings.cannotFire()
        ? Finding.CANNOT_FIRE_PREFIX
        : "is never true: ";
  }

  /** A comparison at the very limit, such as {@code >= 0}, may be there to drop NaN. */
  private static void checkAlwaysTrue(Rule rule, Binary binary, FindingCollector findings) {
    LintContext context = findings.context();
    Comparison comparison = Comparison.of(binary);
    Range operand = context.ranges().of(comparison.operand());
    double threshold = context.ranges().of(comparison.threshold()).min();
    boolean isOnlyCondition =
        rule.expression().readsSeries()
            && ConditionCheck.hasCondition(rule.expression(), context)
            && !ConditionCheck.hasEffectiveCondition(rule.expression(), context);
    boolean isFarAbove =
        comparison.isBelow()
            && Double.isFinite(threshold)
            && threshold > operand.max()
            && !operand.isExact();
    if (!binary.isBool() && (isOnlyCondition || isFarAbove) && !testsPresence(comparison)) {
      findings.add(
          LintKind.ALWAYS_TRUE,
          isOnlyCondition ? Effect.ALWAYS_FIRES : Effect.NONE,
          binary,
          "is always true: " + operand.explanation(),
          suggestion(binary, findings));
    }
  }

  private static boolean testsPresence(Comparison comparison) {
    return ExprTrees.walk(comparison.operand()).anyMatch(ExprTrees::ignoresValues)
        && ExprTrees.walk(comparison.operand()).noneMatch(ExprTrees::isDivision);
  }

  private static String suggestion(Binary binary, FindingCollector findings) {
    Comparison comparison = Comparison.of(binary);
    Range operand = findings.context().ranges().of(comparison.operand());
    Expr bare = comparison.operand().withoutParens();
    if (operand.basis() == Range.Basis.TOP_BUCKET) {
      return "use a threshold below the top bucket or add buckets; if yours differ from the"
          + " default, declare them in the profile, or audit the running server";
    }
    if (comparison.threshold() instanceof NumberLiteral number
        && number.value() > 1
        && number.value() < 100
        && operand.min() <= 0
        && operand.max() == 1
        && (comparison.isAbove() || comparison.isBelow())
        && (bare instanceof Binary
            || operand.basis() == Range.Basis.PART_OF_WHOLE
            || ExprTrees.walk(bare).anyMatch(ExprTrees::isMean))) {
      return asFraction(number, findings);
    }
    if (ExprTrees.ignoresValues(bare) && !ExprTrees.isCall(bare, ConditionCheck.ABSENCE)) {
      return "use absent to detect missing series, or sum to add up their values";
    }
    return operand.basis() == Range.Basis.MEAN_OF_SHARES
        ? "take the sum over that label before the mean"
        : "correct the threshold or the expression";
  }

  /** The right operand of {@code and} is a guard, which may well ask for a healthy service. */
  private static void checkDirection(Expr condition, FindingCollector findings) {
    if (!(condition.withoutParens() instanceof Binary binary)) {
      return;
    }
    if (binary.operator().isSet()) {
      checkDirection(binary.left(), findings);
      if (binary.operator() == BinaryOperator.OR) {
        checkDirection(binary.right(), findings);
      }
      return;
    }
    LintContext context = findings.context();
    Comparison comparison = Comparison.filtering(binary).orElse(null);
    RangeAnalysis healthy = context.ranges(Ratios.Health.ALL_SUCCEED);
    if (comparison != null
        && (comparison.isAbove() || comparison.isBelow())
        && !context.ranges().of(binary).isFlawed()
        && !healthy.of(binary).isEmpty()
        && comparison.isAlwaysTrue(healthy)
        && context.ranges(Ratios.Health.ALL_FAIL).of(binary).isEmpty()) {
      findings.add(
          LintKind.WRONG_DIRECTION,
          Effect.MISSES,
          binary,
          "is true while all requests succeed, and false when all of them fail",
          findings.replacing(binary, binary.withOperator(Comparison.mirrored(binary.operator()))));
    }
  }
}
