package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds counters used without a rate, and rates of gauges. Types are inferred from names and use.
 */
final class CounterCheck implements RuleLint.Check {

  static final List<String> RATES = List.of("rate", "irate", "increase", "resets");

  private static final Pattern COUNTER = Pattern.compile(".*_(total|bucket)");
  private static final Pattern GAUGE =
      Pattern.compile(".*_(seconds|bytes|ratio|percent|celsius|volts|info|pending|active|size)");

  /** Gauges that are named like counters. */
  private static final Pattern MISNAMED =
      Pattern.compile(".*_(membership|members|nodes|replicas|shards|capacity|memory|mem)_total");

  private static final Pattern EVENTS =
      Pattern.compile(".*_((errors?|failures?|failed|requests|timeouts|seconds)_total|bucket)");

  /** Functions that test for presence and ignore values. */
  private static final List<String> PRESENCE = List.of("absent", "timestamp", "present_over_time");

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    checkRates(rule.expression(), findings);
    if (rule instanceof Rule.Alerting) {
      checkCounters(rule.expression(), false, findings);
    }
  }

  private static void checkRates(Expr expression, FindingCollector findings) {
    if (ExprTrees.isCall(expression, RATES)) {
      Call call = (Call) expression;
      Expr range = call.arguments().get(0);
      if (range instanceof MatrixSelector matrix
          && GAUGE.matcher(matrix.vector().metric()).matches()) {
        findings.add(
            "rate-of-gauge",
            call,
            "%s looks like a gauge; every decrease is treated as a counter reset"
                .formatted(matrix.vector().metric()),
            "deriv(" + PromqlEngine.format(range) + ")");
      } else if (range instanceof Subquery subquery
          && ExprTrees.stripParens(subquery.inner()) instanceof Aggregate sum
          && sum.operator() == AggregateOperator.SUM) {
        findings.add(
            "rate-of-sum",
            call,
            "sums counters before taking the rate, so a counter reset appears as a spike",
            "sum(%s(%s[...]))"
                .formatted(call.function().name(), PromqlEngine.format(sum.operand())));
      }
    }
    expression.children().forEach(each -> checkRates(each, findings));
  }

  /**
   * Finds raw counters in comparisons, which stay above a threshold once they exceed it.
   *
   * @param hasUpperLimit whether the expression must exceed a constant
   */
  private static void checkCounters(
      Expr expression, boolean hasUpperLimit, FindingCollector findings) {
    boolean testsPresence =
        ExprTrees.isCall(expression, PRESENCE)
            || (expression instanceof Aggregate aggregate
                && (aggregate.operator() == AggregateOperator.COUNT
                    || aggregate.operator() == AggregateOperator.GROUP));
    if (testsPresence
        || expression instanceof MatrixSelector
        || expression instanceof Subquery
        || isDifference(expression)) {
      return;
    }
    if (expression instanceof VectorSelector selector
        && isCounter(selector.metric(), hasUpperLimit, findings.context())) {
      findings.add(
          "counter-without-rate",
          selector,
          selector.metric()
              + " is a counter; once it exceeds a threshold, it stays above it until it resets",
          "rate(" + PromqlEngine.format(selector) + "[5m])");
    }
    if (expression instanceof Binary binary) {
      checkOperands(binary, findings);
    } else {
      expression.children().forEach(each -> checkCounters(each, hasUpperLimit, findings));
    }
  }

  private static void checkOperands(Binary binary, FindingCollector findings) {
    String symbol = binary.operator().symbol();
    checkCounters(
        binary.left(), symbol.startsWith(">") && !ExprTrees.isVector(binary.right()), findings);
    // A guard such as "and requests_total > 100" is meant to stay true.
    if (!symbol.equals("and") && !symbol.equals("unless")) {
      checkCounters(
          binary.right(), symbol.startsWith("<") && !ExprTrees.isVector(binary.left()), findings);
    }
  }

  /** Many gauges end in _total too, so the suffix needs a second indication. */
  private static boolean isCounter(String metric, boolean hasUpperLimit, LintContext context) {
    if (!COUNTER.matcher(metric).matches()
        || MISNAMED.matcher(metric).matches()
        || MetricFacts.lists(MetricFacts::misnamedGauges, metric)) {
      return false;
    }
    return context.isUsedAsCounter(metric)
        || (!context.isRecorded(metric) && (hasUpperLimit || EVENTS.matcher(metric).matches()));
  }

  /** A counter minus its own earlier value is a manual rate. */
  private static boolean isDifference(Expr expression) {
    if (!(expression instanceof Binary binary)) {
      return false;
    }
    VectorSelector left = ExprTrees.selected(binary.left());
    VectorSelector right = ExprTrees.selected(binary.right());
    return left != null
        && right != null
        && left.metric().equals(right.metric())
        && !left.shift().equals(right.shift());
  }
}
