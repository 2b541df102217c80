package dev.skew.observe.alert;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Shift.Bound;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.template.AlertTemplate;
import java.util.stream.Stream;

/** Determines which rules may read the output of others, assuming they do when unsure. */
final class RuleDependencies {

  private RuleDependencies() {}

  static boolean mayRead(Rule reader, Rule writer) {
    return hasTemplateQueries(reader) || selects(reader.expression(), writer);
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

  private static boolean selects(Expr expression, Rule writer) {
    if (expression instanceof VectorSelector selector) {
      // Most pairs of rules fail the quick test by the metric name.
      return (selector.metric().isEmpty() || writer.metrics().contains(selector.metric()))
          && writer.mayFeed(selector.allMatchers());
    }
    return expression.children().stream().anyMatch(each -> selects(each, writer));
  }
}
