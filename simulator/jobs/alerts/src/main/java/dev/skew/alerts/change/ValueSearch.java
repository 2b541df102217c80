package dev.skew.alerts.change;

import dev.skew.monitoring.input.ChartTemplate;
import dev.skew.monitoring.template.ValuesTemplate;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.PromqlEngine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the values of a chart that give an alert a wanted setting. It guesses each from the changed
 * numbers, and reads the template with it to verify it.
 *
 * @param index the position of the alert in its template
 */
record ValueSearch(ChartTemplate template, int index) {
  /** Nobody wants a value such as 31.38888889 hours. */
  private static final int MAX_DIGITS = 6;

  /** The new text of each value by its name; empty if no values give that setting. */
  Optional<Map<String, String>> find(Rule.Alerting rule, Rule.Alerting wanted) {
    Predicate<Rule.Alerting> hasExpression =
        alert -> Constant.areEquivalent(alert.expression(), wanted.expression());
    Predicate<Rule.Alerting> hasFor = alert -> alert.forMillis() == wanted.forMillis();
    Map<String, String> values = new LinkedHashMap<>();
    List<RuleNumber> numbers = RuleNumber.allOf(rule, wanted);
    if (!hasExpression.test(rule)) {
      String whole = PromqlEngine.format(wanted.expression());
      values.putAll(only(rule, "expr", whole, numbers, hasExpression));
    }
    if (!hasFor.test(rule)) {
      values.putAll(only(rule, "for", Durations.format(wanted.forMillis()), numbers, hasFor));
    }
    return alertWith(values).filter(hasExpression.and(hasFor)).map(any -> values);
  }

  Optional<Rule.Alerting> alertWith(Map<String, String> values) {
    return template.alertsWith(values).stream().skip(index).findFirst();
  }

  /**
   * The one value that gives a field its setting. Several do so in {@code burn * budget}, where
   * Skew cannot tell which one the team would change.
   */
  private Map<String, String> only(
      Rule.Alerting rule,
      String field,
      String whole,
      List<RuleNumber> numbers,
      Predicate<Rule.Alerting> isWanted) {
    List<Map<String, String>> found = new ArrayList<>();
    for (ValuesTemplate.Use use : template.usesIn(rule, field)) {
      Stream.concat(scaled(use.text(), numbers), Stream.of(whole))
          .map(text -> Map.of(use.name(), text))
          .filter(values -> alertWith(values).filter(isWanted).isPresent())
          .findFirst()
          .ifPresent(found::add);
    }
    return found.stream().distinct().count() == 1 ? found.get(0) : Map.of();
  }

  /** A value can be a changed number itself, or a factor of it as in {@code hours * 3600}. */
  private static Stream<String> scaled(String text, List<RuleNumber> numbers) {
    double value = Numbers.parseSigned(text).orElse(Double.NaN);
    List<RuleNumber> changed =
        numbers.stream().filter(each -> each.isChanged() && each.after().isPresent()).toList();
    Stream<BigDecimal> direct =
        changed.stream()
            .map(each -> each.after().getAsDouble())
            .filter(Double::isFinite)
            .map(Constant::decimal);
    Stream<BigDecimal> factors =
        changed.stream()
            .map(each -> value * each.after().getAsDouble() / each.before())
            .filter(Double::isFinite)
            .map(Constant::decimal)
            .filter(each -> each.precision() <= MAX_DIGITS);
    return Stream.concat(direct, factors).map(BigDecimal::toPlainString).distinct();
  }
}
