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

/** Counters are read by their rate, gauges are not. Types are inferred from names and use. */
final class CounterCheck implements RuleLint.Check {

  static final List<String> RATES = List.of("rate", "irate", "increase", "resets");

  private static final Pattern COUNTER = Pattern.compile(".*_(total|bucket)");
  private static final Pattern GAUGE =
      Pattern.compile(".*_(seconds|bytes|ratio|percent|celsius|volts|info|pending|active|size)");

  /** Gauges that are named like counters. */
  private static final Pattern MISNAMED =
      Pattern.compile(
          "etcd_server_proposals_(committed|applied)_total|etcd_debugging_mvcc_(keys|watcher|slow_watcher)_total"
              + "|.*_(membership|members|nodes|replicas|shards|capacity|memory|mem)_total");

  private static final Pattern EVENTS =
      Pattern.compile(".*_((errors?|failures?|failed|requests|timeouts|seconds)_total|bucket)");

  /** They ask whether series are there, not what they say. */
  private static final List<String> PRESENCE = List.of("absent", "timestamp", "present_over_time");

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    lookForRates(rule.expression(), findings);
    if (rule instanceof Rule.Alerting) {
      lookForCounters(rule.expression(), false, findings);
    }
  }

  private static void lookForRates(Expr expression, Findings findings) {
    if (Trees.isCall(expression, RATES)) {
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
          && Trees.bare(subquery.inner()) instanceof Aggregate sum
          && sum.operator() == AggregateOperator.SUM) {
        findings.add(
            "rate-of-sum",
            call,
            "sums counters before taking the rate, so a counter reset appears as a spike",
            "sum(%s(%s[...]))"
                .formatted(call.function().name(), PromqlEngine.format(sum.operand())));
      }
    }
    expression.children().forEach(each -> lookForRates(each, findings));
  }

  /**
   * Looks for counters that are compared as they are: what they once exceed they exceed for ever.
   *
   * @param hasUpperLimit whether the expression must exceed a constant
   */
  private static void lookForCounters(Expr expression, boolean hasUpperLimit, Findings findings) {
    boolean asksForPresence =
        Trees.isCall(expression, PRESENCE)
            || (expression instanceof Aggregate aggregate
                && (aggregate.operator() == AggregateOperator.COUNT
                    || aggregate.operator() == AggregateOperator.GROUP));
    if (asksForPresence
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
      lookAtOperands(binary, findings);
    } else {
      expression.children().forEach(each -> lookForCounters(each, hasUpperLimit, findings));
    }
  }

  private static void lookAtOperands(Binary binary, Findings findings) {
    String symbol = binary.operator().symbol();
    lookForCounters(
        binary.left(), symbol.startsWith(">") && !Trees.isVector(binary.right()), findings);
    // A guard such as "and requests_total > 100" is meant to stay true.
    if (!symbol.equals("and") && !symbol.equals("unless")) {
      lookForCounters(
          binary.right(), symbol.startsWith("<") && !Trees.isVector(binary.left()), findings);
    }
  }

  /** Many gauges end in _total too, so the suffix needs a second indication. */
  private static boolean isCounter(String metric, boolean hasUpperLimit, LintContext context) {
    if (!COUNTER.matcher(metric).matches() || MISNAMED.matcher(metric).matches()) {
      return false;
    }
    return context.isUsedAsCounter(metric)
        || (!context.isRecorded(metric) && (hasUpperLimit || EVENTS.matcher(metric).matches()));
  }

  /** A counter less its own past is a rate by hand. */
  private static boolean isDifference(Expr expression) {
    if (!(expression instanceof Binary binary)) {
      return false;
    }
    VectorSelector left = Trees.selected(binary.left());
    VectorSelector right = Trees.selected(binary.right());
    return left != null
        && right != null
        && left.metric().equals(right.metric())
        && !left.shift().equals(right.shift());
  }
}
