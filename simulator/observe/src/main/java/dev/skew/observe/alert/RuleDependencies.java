package dev.skew.observe.alert;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Shift.Bound;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Determines which rules may read the output of others, assuming they do when unsure. */
final class RuleDependencies {

  private RuleDependencies() {}

  static boolean mayRead(Rule reader, Rule writer) {
    return hasTemplateQueries(reader)
        || (mayName(reader.expression(), writer)
            && outputs(writer).anyMatch(output -> selects(reader.expression(), output)));
  }

  /** A quick test by metric names alone, which most pairs of rules fail. */
  private static boolean mayName(Expr expression, Rule writer) {
    if (expression instanceof VectorSelector selector) {
      String metric = selector.metric();
      return metric.isEmpty() || metric.equals(writer.name()) || metric.startsWith("ALERTS");
    }
    for (Expr child : expression.children()) {
      if (mayName(child, writer)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether an expression uses {@code @ start()} or {@code @ end()}, which depend on the query
   * range.
   */
  static boolean usesRangeBound(Expr expression) {
    return (expression instanceof VectorSelector selector && selector.shift().at() instanceof Bound)
        || (expression instanceof Subquery subquery && subquery.shift().at() instanceof Bound)
        || expression.children().stream().anyMatch(RuleDependencies::usesRangeBound);
  }

  /** Whether a rule's templates run queries, whose series are known only on expansion. */
  static boolean hasTemplateQueries(Rule rule) {
    return rule instanceof Rule.Alerting alerting
        && Stream.concat(
                alerting.labels().values().stream(), alerting.annotations().values().stream())
            .anyMatch(AlertTemplate::asksForSeries);
  }

  /** The labels that all series of an output are known to have. */
  private static Stream<Map<String, String>> outputs(Rule rule) {
    if (rule instanceof Rule.Recording recording) {
      return Stream.of(withMetricName(recording.labels().toMap(), rule.name()));
    }
    Map<String, String> known = new HashMap<>();
    ((Rule.Alerting) rule)
        .labels()
        .forEach(
            (name, text) -> {
              if (text.isConstant()) {
                known.put(name, text.text());
              }
            });
    known.put(AlertTransition.ALERT_NAME, rule.name());
    return Stream.of(withMetricName(known, "ALERTS"), withMetricName(known, "ALERTS_FOR_STATE"));
  }

  private static Map<String, String> withMetricName(Map<String, String> labels, String metric) {
    Map<String, String> named = new HashMap<>(labels);
    named.put(Labels.NAME, metric);
    return named;
  }

  private static boolean selects(Expr expression, Map<String, String> output) {
    boolean isSelected =
        expression instanceof VectorSelector selector && matches(selector.allMatchers(), output);
    return isSelected || expression.children().stream().anyMatch(each -> selects(each, output));
  }

  private static boolean matches(List<LabelMatcher> matchers, Map<String, String> output) {
    return matchers.stream()
        .allMatch(
            each -> !output.containsKey(each.name()) || each.matches(output.get(each.name())));
  }
}
