package dev.skew.rehearse.adopt;

import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Set;

/**
 * A selector of scraped series.
 *
 * @param matchers its own, and those that apply to it through recording rules
 * @param groupings the labels by which its series are aggregated or joined
 * @param functions the functions that are applied to it
 */
record Selection(
    VectorSelector selector,
    List<LabelMatcher> matchers,
    Set<String> groupings,
    Set<String> functions) {
  String metric() {
    return selector.metric();
  }

  List<LabelMatcher> matchersOf(String label) {
    return matchers.stream().filter(each -> each.name().equals(label)).toList();
  }

  /** The labels that it selects by, in order. */
  List<String> labels() {
    return matchers.stream().map(LabelMatcher::name).distinct().toList();
  }

  boolean matches(Labels series) {
    return matchers.stream().allMatch(each -> each.matches(series));
  }
}
