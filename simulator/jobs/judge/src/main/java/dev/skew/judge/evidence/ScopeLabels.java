package dev.skew.judge.evidence;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The labels that the scope of an incident is matched against. Besides an alert's own, they include
 * the external labels, and those that its selectors fix but an aggregation drops.
 *
 * @param implied apply unless the series has the label
 * @param stated the name and the constant labels of the rule
 * @param ofInputs the labels that all inputs of a series share; they apply last
 */
public record ScopeLabels(Labels implied, Labels stated, UnaryOperator<Labels> ofInputs) {

  public ScopeLabels(Labels implied, Labels stated) {
    this(implied, stated, series -> Labels.EMPTY);
  }

  public ScopeLabels withInputs(UnaryOperator<Labels> shared) {
    return new ScopeLabels(implied, stated, shared);
  }

  public static ScopeLabels of(Rule rule, Labels externalLabels) {
    Map<String, String> fixed = new TreeMap<>();
    ExpressionTraits.selectors(rule.expression())
        .flatMap(selector -> selector.matchers().stream())
        .filter(matcher -> matcher.listedValues().size() == 1)
        .forEach(matcher -> fixed.putIfAbsent(matcher.name(), matcher.listedValues().get(0)));
    externalLabels.forEach(fixed::putIfAbsent);

    Map<String, String> stated =
        new TreeMap<>(rule instanceof Rule.Alerting alert ? alert.constantLabels() : Map.of());
    stated.put(AlertTransition.ALERT_NAME, rule.name());
    return new ScopeLabels(Labels.of(fixed), Labels.of(stated));
  }

  /** Completes the labels of an alert, or of a series that the rule's expression returns. */
  public Labels complete(Labels series) {
    Map<String, String> all = ofInputs.apply(series).toMap();
    implied.forEach(all::put);
    series.forEach(all::put);
    stated.forEach(all::put);
    return Labels.of(all);
  }

  /**
   * The labels of the alert on a series that the rule's expression returns, without templated ones.
   */
  public Labels ofAlert(Labels series) {
    return new ScopeLabels(Labels.EMPTY, stated).complete(series.without(List.of(Labels.NAME)));
  }
}
