package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;

/** Finds Unix times that are compared with a duration, or with a time in another unit. */
final class TimestampCheck implements RuleLint.Check {

  private static final LintKind CHECK = LintKind.TIMESTAMP_AS_AGE;

  /** A number between these is a duration: neither a test for presence, nor a date. */
  private static final Range DURATIONS = Range.of(2, UnixTime.MAX_DURATION_SECONDS, "");

  /** The Unix times of the years 2001 to 2096. */
  private static final Range DATES = Range.of(1e9, 4e9, "");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    for (Binary binary : ExprTrees.walk(rule.expression(), Binary.class).toList()) {
      if (binary.operator().isComparison() || binary.operator() == BinaryOperator.SUBTRACT) {
        checkUnits(binary, findings);
      }
      Comparison.filtering(binary)
          .filter(each -> each.isAbove() || each.isBelow())
          .filter(each -> rule instanceof Rule.Alerting && !ExprTrees.isVector(each.threshold()))
          .ifPresent(
              each -> {
                checkAge(binary, each, findings);
                checkOrder(binary, each, findings);
              });
    }
  }

  /** Reports a Unix time that is used as an age, as in {@code last_success_timestamp > 3600}. */
  private static void checkAge(Binary binary, Comparison comparison, FindingCollector findings) {
    UnixTime stamp = UnixTime.of(comparison.operand(), findings.context()).orElse(null);
    if (stamp == null || !isDuration(comparison, stamp.perSecond(), findings)) {
      return;
    }
    Expr time = stamp.unscaled();
    double perSecond = UnixTime.of(time, findings.context()).orElseThrow().perSecond();
    Expr now =
        scaled(new Expr.Call(PromqlEngine.function("time"), List.of(), time.span()), perSecond);
    String suggestion =
        findings.replacing(
            time,
            stamp.isFuture()
                ? ExprEdits.binary(time, BinaryOperator.SUBTRACT, now)
                : ExprEdits.binary(now, BinaryOperator.SUBTRACT, time));
    String reason =
        "%s is %sa Unix time, not a duration, so the comparison is %s true"
            .formatted(
                stamp.name(),
                stamp.isProved() ? "" : "named like ",
                comparison.isAbove() ? "always" : "never");
    if (stamp.isProved()) {
      findings.add(
          CHECK, findings.effectOf(binary, comparison.isAbove()), binary, reason, suggestion);
    } else {
      findings.note(CHECK, binary, reason, suggestion);
    }
  }

  /**
   * Reports swapped operands, as in {@code time() - expiry < 86400}. The same with {@code >} is
   * valid: it tests that a deadline has passed.
   */
  private static void checkOrder(Binary binary, Comparison comparison, FindingCollector findings) {
    if (!(comparison.isBelow()
        && isDuration(comparison, 1, findings)
        && comparison.operand().withoutParens() instanceof Binary age
        && age.operator() == BinaryOperator.SUBTRACT
        && ExprTrees.isCall(age.left(), List.of("time")))) {
      return;
    }
    UnixTime time = UnixTime.of(age.right(), findings.context()).orElse(null);
    if (time != null && findings.context().known(time.name()).is(Trait.Timestamp.FUTURE)) {
      Expr swapped =
          ExprEdits.binary(/* left= */ age.right(), age.operator(), /* right= */ age.left());
      findings.add(
          CHECK,
          findings.effectOf(binary, /* isAlwaysTrue= */ true),
          age,
          time.name() + " lies in the future, so the difference is negative",
          findings.replacing(age, swapped));
    }
  }

  /** Reports a comparison or a difference of a time in milliseconds and one in seconds. */
  private static void checkUnits(Binary binary, FindingCollector findings) {
    UnixTime left = UnixTime.of(binary.left(), findings.context()).orElse(null);
    UnixTime right = UnixTime.of(binary.right(), findings.context()).orElse(null);
    if (left == null || right == null || !left.isProved() || !right.isProved()) {
      return;
    }
    UnixTime millis = right.isNamedAsMillis() ? right : left;
    UnixTime seconds = right.isNamedAsMillis() ? left : right;
    if (!millis.isNamedAsMillis()
        || millis.perSecond() != UnixTime.MILLIS_PER_SECOND
        || seconds.perSecond() != 1) {
      return;
    }
    Expr operand = right.isNamedAsMillis() ? binary.right() : binary.left();
    Expr converted =
        ExprEdits.binary(
            operand,
            BinaryOperator.DIVIDE,
            new NumberLiteral(UnixTime.MILLIS_PER_SECOND, operand.span()));
    Range difference = DATES.times(Range.exactly(left.perSecond() - right.perSecond()));
    findings.add(
        CHECK,
        effectOfDifference(binary, difference, findings),
        binary,
        "%s is in milliseconds, and %s in seconds".formatted(millis.name(), seconds.name()),
        findings.replacing(operand, converted));
  }

  /** What it does to a rule if the left operand minus the right one always lies in a range. */
  private static Effect effectOfDifference(
      Binary binary, Range difference, FindingCollector findings) {
    if (binary.operator().isComparison()) {
      return findings.effectOf(
          binary, difference.alwaysPasses(binary.operator(), Range.exactly(0)));
    }
    return findings.cannotFire(binary, difference) ? Effect.CANNOT_FIRE : Effect.NONE;
  }

  private static Expr scaled(Expr time, double factor) {
    return factor == 1
        ? time
        : ExprEdits.binary(time, BinaryOperator.MULTIPLY, new NumberLiteral(factor, time.span()));
  }

  private static boolean isDuration(
      Comparison comparison, double perSecond, FindingCollector findings) {
    Range threshold = findings.context().ranges().of(comparison.threshold());
    double seconds = threshold.min() / perSecond;
    return threshold.isExact() && seconds >= DURATIONS.min() && seconds <= DURATIONS.max();
  }
}
