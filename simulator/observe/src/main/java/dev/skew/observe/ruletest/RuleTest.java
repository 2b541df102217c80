package dev.skew.observe.ruletest;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.TemplateFacts.Server;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * One rule test: input series and the expected alerts and query results.
 *
 * @param name may be empty
 */
public record RuleTest(
    YamlValue source,
    String name,
    ScriptStore input,
    Server server,
    List<AlertCheck> alerts,
    List<ExpressionCheck> expressions) {

  public RuleTest {
    alerts = List.copyOf(alerts);
    expressions = List.copyOf(expressions);
  }

  /** Returns the time up to which rules must be evaluated. */
  long endMillis() {
    return LongStream.concat(
            alerts.stream().mapToLong(AlertCheck::atMillis),
            expressions.stream().mapToLong(ExpressionCheck::atMillis))
        .reduce(0, Math::max);
  }

  /** The alerts of one name that should fire after the last evaluation at or before a time. */
  record AlertCheck(YamlValue source, long atMillis, String alert, List<FiringAlert> expected) {}

  /** A firing alert; its labels include {@code alertname}. */
  record FiringAlert(Labels labels, Map<String, String> annotations) {

    @Override
    public String toString() {
      return labels + (annotations.isEmpty() ? "" : " " + annotations);
    }
  }

  /** The expected result of an instant query, in any order. */
  record ExpressionCheck(
      YamlValue source, long atMillis, Expr expression, Map<Labels, Double> expected) {}
}
