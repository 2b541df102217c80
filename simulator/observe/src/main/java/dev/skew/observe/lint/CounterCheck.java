package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds counters used without a rate, and rates of gauges or of sums. */
final class CounterCheck implements RuleLint.Check {

  static final List<String> RATES = List.of("rate", "irate", "increase");

  private static final List<String> RELABELING = List.of("label_replace", "label_join");
  private static final long SUGGESTED_WINDOW_MILLIS = 5 * 60_000;
  private static final Pattern GAUGE_NAME =
      Pattern.compile(".*_(ratio|percent|celsius|volts|info|pending|active|in_flight)");
  private static final Pattern EVENT_NAME =
      Pattern.compile(
          ".*_((errors?|failures?|failed|success|requests|timeouts)_total|seconds_bucket)");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    ExprTrees.walk(rule.expression(), Call.class)
        .filter(each -> ExprTrees.isCall(each, RATES))
        .forEach(each -> checkRate(each, findings));
    if (rule instanceof Rule.Alerting) {
      checkCondition(rule.expression(), /* isSole= */ true, findings);
    }
  }

  private static void checkRate(Call call, FindingCollector findings) {
    String function = call.function().name();
    Expr range = call.arguments().get(0);
    if (range instanceof MatrixSelector matrix) {
      String metric = matrix.vector().metric();
      KnownMetric.Type type = findings.context().known(metric).type();
      String reason = " a gauge; every decrease is treated as a counter reset";
      Expr fixed = ExprEdits.call(function.equals("increase") ? "delta" : "deriv", range);
      if (type == KnownMetric.Type.GAUGE) {
        findings.add(
            LintKind.RATE_OF_GAUGE,
            Effect.NONE,
            call,
            metric + " is" + reason,
            findings.replacing(call, fixed));
      } else if (type == KnownMetric.Type.UNKNOWN && GAUGE_NAME.matcher(metric).matches()) {
        findings.note(
            LintKind.RATE_OF_GAUGE,
            call,
            metric + " is named like" + reason,
            findings.replacing(call, fixed));
      }
    } else if (range instanceof Subquery subquery
        && subquery.inner().withoutParens() instanceof Aggregate sum
        && sum.operator() == AggregateOperator.SUM
        && sum.operand().withoutParens() instanceof VectorSelector counter) {
      Expr rate =
          ExprEdits.call(
              function, new MatrixSelector(counter, subquery.rangeMillis(), call.span()));
      findings.add(
          LintKind.RATE_OF_SUM,
          Effect.NONE,
          call,
          "sums counters before taking the rate, so a counter reset appears as a spike",
          subquery.shift().equals(new Expr.Shift(0, null))
              ? findings.replacing(
                  call, new Aggregate(sum.operator(), rate, null, sum.grouping(), sum.span()))
              : "take the rate before the sum");
    }
  }

  /**
   * Checks the comparisons of an alert.
   *
   * @param isSole whether no other condition can raise the alert
   */
  private static void checkCondition(Expr condition, boolean isSole, FindingCollector findings) {
    if (condition.withoutParens() instanceof Binary set && set.operator().isSet()) {
      if (set.operator() == BinaryOperator.OR) {
        set.children().forEach(each -> checkCondition(each, /* isSole= */ false, findings));
      } else if (ExprTrees.walk(set.left()).anyMatch(ExprTrees::isDivision)) {
        // Other operands of "and", such as "requests_total > 100", are guards that may stay true.
        checkCondition(set.left(), isSole, findings);
      }
      return;
    }
    Expr bare = condition.withoutParens();
    if (ExprTrees.isCall(bare, RELABELING)) {
      checkCondition(bare.children().get(0), isSole, findings);
    }
    Optional<Comparison> filter =
        Comparison.filtering(condition).filter(each -> !ExprTrees.isVector(each.threshold()));
    filter.ifPresent(each -> checkComparison(each, isSole, findings));
    filter
        .map(Comparison::operand)
        .filter(each -> ExprTrees.isCall(each.withoutParens(), RELABELING))
        .ifPresent(each -> checkCondition(each, isSole, findings));
  }

  private static void checkComparison(
      Comparison comparison, boolean isSole, FindingCollector findings) {
    boolean isQuantile =
        ExprTrees.isCall(comparison.operand().withoutParens(), List.of("histogram_quantile"));
    Expr operand =
        isQuantile ? comparison.operand().withoutParens().children().get(1) : comparison.operand();
    List<VectorSelector> selectors = ExprTrees.walk(operand, VectorSelector.class).toList();
    boolean isRatio =
        isQuantile
            || ExprTrees.walk(operand, Binary.class)
                .anyMatch(each -> ExprTrees.isDivision(each) && ExprTrees.isVector(each.right()));
    if (selectors.isEmpty()
        || !(isRatio || comparison.isAbove())
        || !isCumulative(operand, isRatio)) {
      return;
    }
    // What holds for some series of a metric holds for all of them.
    List<String> counters =
        selectors.stream()
            .filter(findings.context()::isCounter)
            .map(VectorSelector::metric)
            .toList();
    boolean isProved = selectors.stream().allMatch(each -> counters.contains(each.metric()));
    if (!isProved
        && !selectors.stream().allMatch(each -> isNamedLikeCounter(each, findings.context()))) {
      return;
    }
    String reason =
        selectors.get(0).metric()
            + (isProved ? " is a counter; " : " is named like a counter; ")
            + (isRatio
                ? "the value covers the whole life of the process, so it hardly moves in a failure"
                : "once it exceeds a threshold, it stays above it until it resets");
    String suggestion =
        findings.replacing(
            operand,
            ExprEdits.replaceSelectors(
                operand,
                counter ->
                    ExprEdits.call(
                        isRatio && !addsConstant(operand) ? "rate" : "increase",
                        new MatrixSelector(
                            counter, window(counter, findings.context()), counter.span()))));
    // An alert on the first event may be meant to fire until someone restarts the process.
    if (isProved && (isRatio || findings.context().ranges().of(comparison.threshold()).max() > 1)) {
      Effect ofRatio = isSole ? Effect.MISSES : Effect.NONE;
      Effect effect = isRatio ? ofRatio : Effect.NOISY;
      findings.add(LintKind.COUNTER_WITHOUT_RATE, effect, selectors.get(0), reason, suggestion);
    } else {
      findings.note(LintKind.COUNTER_WITHOUT_RATE, selectors.get(0), reason, suggestion);
    }
  }

  /** A guard such as {@code + 1} counts events, and would outweigh a rate per second. */
  private static boolean addsConstant(Expr ratio) {
    return ExprTrees.walk(ratio, Binary.class)
        .anyMatch(
            each ->
                each.operator().symbol().equals("+")
                    && !(each.left().readsSeries() && each.right().readsSeries()));
  }

  /** Restarts that back off are too far apart for the usual window. */
  private static long window(VectorSelector counter, LintContext context) {
    return context.known(counter.metric()).has(Trait.RestartDelay.class)
        ? 12 * SUGGESTED_WINDOW_MILLIS
        : Math.max(SUGGESTED_WINDOW_MILLIS, 4 * context.scrapeMillis());
  }

  private static boolean isNamedLikeCounter(VectorSelector selector, LintContext context) {
    return context.isCounter(selector)
        || (context.recordingRules().count(selector.metric()) == 0
            && context.known(selector.metric()).type() == KnownMetric.Type.UNKNOWN
            && EVENT_NAME.matcher(selector.metric()).matches());
  }

  /** Whether an expression only adds up and scales current values, and so grows with them. */
  private static boolean isCumulative(Expr expression, boolean isRatio) {
    return ExprTrees.walk(expression)
        .noneMatch(
            each ->
                (each instanceof Call && !ExprTrees.isCall(each, RELABELING))
                    || ExprTrees.ignoresValues(each)
                    || (each instanceof VectorSelector selector
                        && selector.shift().offsetMillis() != 0)
                    || (each instanceof Binary binary && !isScaling(binary, isRatio)));
  }

  private static boolean isScaling(Binary binary, boolean isRatio) {
    return switch (binary.operator()) {
      case ADD, MULTIPLY, DIVIDE -> true;
      case SUBTRACT -> isRatio && !ExprTrees.isVector(binary.left());
      default -> false;
    };
  }
}
