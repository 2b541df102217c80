package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds Unix times that are compared with a duration, or with a time in another unit. */
final class TimestampCheck implements RuleLint.Check {

  private static final String CHECK = "timestamp-as-age";

  /** A number between these is a duration: neither a test for presence, nor a date. */
  private static final Range DURATIONS = Range.of(2, 10 * 365 * 86_400, "");

  private static final Range DATES = Range.of(1e9, 4e9, "");

  /** The naming convention of Prometheus, which states the unit. */
  private static final Pattern CONVENTION =
      Pattern.compile(".*_((timestamp|unixtime)_(seconds|ms|millis|milliseconds)|unixtime)");

  private static final Pattern LIKELY =
      Pattern.compile(".*_(timestamp|(start|boot|last_success(ful)?)_time(_seconds)?)");
  private static final Pattern ELAPSED =
      Pattern.compile("(.*_)?(age|since|until|lag|delta|diff|skew|offset|drift|duration)_.*");
  private static final Pattern FUTURE = Pattern.compile(".*(expir|not_after|next_|deadline).*");

  /**
   * A Unix time.
   *
   * @param unscaled the part of the expression that is inside any constant factors
   * @param perSecond its units in one second
   * @param isProved whether more than a loose resemblance of the name shows that it is one
   */
  private record Stamp(
      String name, Expr unscaled, double perSecond, boolean isFuture, boolean isProved) {
    Stamp at(Expr other, double factor) {
      return new Stamp(name, other, perSecond * factor, isFuture, isProved);
    }
  }

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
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

  private static void checkAge(Binary binary, Comparison comparison, FindingCollector findings) {
    Stamp stamp = stamp(comparison.operand(), findings.context(), true).orElse(null);
    if (stamp == null || !isDuration(comparison, stamp.perSecond(), findings)) {
      return;
    }
    Expr time = stamp.unscaled();
    double perSecond = stamp(time, findings.context(), true).orElseThrow().perSecond();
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

  /** An age that is above a limit can be meant, because a deadline may pass unnoticed. */
  private static void checkOrder(Binary binary, Comparison comparison, FindingCollector findings) {
    if (comparison.isBelow()
        && isDuration(comparison, 1, findings)
        && ExprTrees.stripParens(comparison.operand()) instanceof Binary age
        && age.operator() == BinaryOperator.SUBTRACT
        && ExprTrees.isCall(age.left(), List.of("time"))) {
      stamp(age.right(), findings.context(), true)
          .filter(each -> findings.context().known(each.name()).has("future"))
          .ifPresent(
              each ->
                  findings.add(
                      CHECK,
                      findings.effectOf(binary, true),
                      age,
                      each.name() + " lies in the future, so the difference is negative",
                      findings.replacing(
                          age,
                          ExprEdits.binary(
                              /* left= */ age.right(), age.operator(), /* right= */ age.left()))));
    }
  }

  private static void checkUnits(Binary binary, FindingCollector findings) {
    List<Stamp> sides =
        binary.children().stream()
            .flatMap(each -> stamp(each, findings.context(), true).stream())
            .filter(Stamp::isProved)
            .toList();
    int larger = sides.size() == 2 && isInMillis(sides.get(1).name()) ? 1 : 0;
    if (sides.size() < 2
        || !isInMillis(sides.get(larger).name())
        || sides.get(larger).perSecond() != 1000
        || sides.get(1 - larger).perSecond() != 1) {
      return;
    }
    Expr millis = binary.children().get(larger);
    Range difference =
        DATES.times(Range.exactly(sides.get(0).perSecond() - sides.get(1).perSecond()));
    Effect effect =
        binary.operator().isComparison()
            ? findings.effectOf(
                binary, difference.alwaysPasses(binary.operator(), Range.exactly(0)))
            : findings.cannotFire(binary, difference) ? Effect.CANNOT_FIRE : Effect.NONE;
    findings.add(
        CHECK,
        effect,
        binary,
        "%s is in milliseconds, and %s in seconds"
            .formatted(sides.get(larger).name(), sides.get(1 - larger).name()),
        findings.replacing(
            millis,
            ExprEdits.binary(
                millis, BinaryOperator.DIVIDE, new NumberLiteral(1000, millis.span()))));
  }

  private static boolean isInMillis(String metric) {
    return metric.matches(".*_(ms|millis|milliseconds)");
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

  /** The Unix time that an expression returns; it looks through one recording rule. */
  private static Optional<Stamp> stamp(Expr expression, LintContext context, boolean follows) {
    Expr bare = ExprTrees.stripParens(expression);
    if (ExprTrees.isCall(bare, List.of("time", "timestamp"))) {
      String name = ((Expr.Call) bare).function().name() + "()";
      return Optional.of(new Stamp(name, bare, 1, false, true));
    }
    if (bare instanceof VectorSelector selector) {
      List<Rule> writers = context.recordingRules().writersOf(selector);
      return writers.isEmpty()
          ? named(selector, context.known(selector.metric()))
          : Optional.of(writers.get(0).expression())
              .filter(any -> follows && writers.size() == 1)
              .flatMap(each -> stamp(each, context, false))
              .map(each -> each.at(bare, 1));
    }
    if (bare instanceof Binary binary) {
      Range right = context.ranges().of(binary.right());
      return stamp(binary.left(), context, follows)
          .filter(any -> right.isExact() && !binary.right().readsSeries() && !binary.isBool())
          .map(each -> apply(each, binary, right.min()));
    }
    return ExprTrees.valueSource(bare)
        .flatMap(each -> stamp(each, context, follows))
        .map(each -> each.at(bare, 1));
  }

  /** The result of an operation with a constant; null if it is no longer a Unix time. */
  private static @Nullable Stamp apply(Stamp stamp, Binary binary, double constant) {
    return switch (binary.operator()) {
      case MULTIPLY -> constant > 0 ? stamp.at(stamp.unscaled(), constant) : null;
      case DIVIDE -> constant > 0 ? stamp.at(stamp.unscaled(), 1 / constant) : null;
      case ADD, SUBTRACT ->
          Math.abs(constant) <= DURATIONS.max() * stamp.perSecond() ? stamp.at(binary, 1) : null;
      case GREATER, NOT_EQUAL -> constant == 0 ? stamp.at(binary, 1) : null;
      default -> null;
    };
  }

  private static Optional<Stamp> named(VectorSelector selector, KnownMetric known) {
    String name = selector.metric();
    if (known.has("past") || known.has("future") || known.has("clock")) {
      return Optional.of(new Stamp(name, selector, 1, known.has("future"), true));
    }
    boolean isProved = CONVENTION.matcher(name).matches();
    double perSecond = isInMillis(name) ? 1000 : 1;
    return Optional.of(
            new Stamp(name, selector, perSecond, FUTURE.matcher(name).matches(), isProved))
        .filter(any -> isProved || LIKELY.matcher(name).matches())
        .filter(
            any -> known.type() == KnownMetric.Type.UNKNOWN && !ELAPSED.matcher(name).matches());
  }
}
