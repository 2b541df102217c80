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
import java.util.Set;
import java.util.regex.Pattern;

/** Counters are read by their rate, gauges are not; what the name says of them is believed. */
final class CounterCheck implements RuleLint.Check {

  private static final List<String> RATES = List.of("rate", "irate", "increase", "resets");

  private static final Pattern COUNTER = Pattern.compile(".*_(total|bucket)");
  private static final Pattern GAUGE =
      Pattern.compile(".*_(seconds|bytes|ratio|percent|celsius|volts|info|pending|active|size)");

  /** Counters in name only ({@code etcd/server}): their last value says how far a member is. */
  private static final Set<String> MISNAMED =
      Set.of("etcd_server_proposals_committed_total", "etcd_server_proposals_applied_total");

  /** They ask whether series are there, not what they say. */
  private static final List<String> PRESENCE = List.of("absent", "timestamp", "present_over_time");

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    lookForRates(rule.expression(), findings);
    if (rule instanceof Rule.Alerting) {
      lookForCounters(rule.expression(), findings);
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
   */
  private static void lookForCounters(Expr expression, Findings findings) {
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
        && COUNTER.matcher(selector.metric()).matches()
        && !MISNAMED.contains(selector.metric())) {
      findings.add(
          "counter-without-rate",
          selector,
          selector.metric()
              + " is a counter; once it exceeds a threshold, it stays above it until it resets",
          "rate(" + PromqlEngine.format(selector) + "[5m])");
    }
    expression.children().forEach(each -> lookForCounters(each, findings));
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
