package dev.skew.serve.prometheus;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Finds selectors that an expression requires but that have never matched a series. */
record MissingSeries(SeriesSource source) {

  /** The number of label values that fit on one line. */
  private static final int MAX_LISTED_VALUES = 5;

  Optional<EmptyResultCause> explain(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      return reason(selector).map(message -> new EmptyResultCause(selector, message));
    }
    if (expression instanceof Call call && call.function().name().startsWith("absent")) {
      return Optional.empty();
    }
    if (expression instanceof Binary binary && binary.operator() == BinaryOperator.OR) {
      return explain(binary.left()).filter(left -> explain(binary.right()).isPresent());
    }
    if (expression instanceof Binary binary && binary.operator() == BinaryOperator.UNLESS) {
      return explain(binary.left());
    }
    return expression.children().stream()
        .filter(MissingSeries::hasSeries)
        .flatMap(each -> explain(each).stream())
        .findFirst();
  }

  private static boolean hasSeries(Expr expression) {
    ValueType type = PromqlEngine.typeOf(expression);
    return type == ValueType.VECTOR || type == ValueType.MATRIX;
  }

  private Optional<String> reason(VectorSelector selector) {
    List<LabelMatcher> all = selector.allMatchers();
    if (!select(all).isEmpty()) {
      return Optional.empty();
    }
    String metric = selector.metric();
    List<Series> family = select(List.of(LabelMatcher.equal(Labels.NAME, metric)));
    if (metric.isEmpty()) {
      return Optional.of("no series matches all of these labels");
    }
    if (family.isEmpty()) {
      return Optional.of("unknown metric " + metric + suggestion(metric));
    }
    for (LabelMatcher each : selector.matchers()) {
      if (family.stream().noneMatch(series -> each.matches(series.labels()))) {
        return Optional.of(
            "no series of %s matches %s; %s".formatted(metric, each, valuesOf(each, family)));
      }
    }
    return Optional.of(
        "no series of %s matches all of these labels: %s"
            .formatted(metric, conflict(selector, family)));
  }

  /** Applies the matchers in order, and lists those that exclude some of the remaining series. */
  private static String conflict(VectorSelector selector, List<Series> family) {
    List<Series> remaining = new ArrayList<>(family);
    List<String> excluding = new ArrayList<>();
    for (LabelMatcher each : selector.matchers()) {
      if (remaining.removeIf(series -> !each.matches(series.labels()))) {
        excluding.add(each.toString());
      }
    }
    return String.join(", ", excluding);
  }

  private List<Series> select(List<LabelMatcher> matchers) {
    return source.select(matchers, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private String suggestion(String metric) {
    NavigableSet<String> known = new TreeSet<>();
    select(List.of()).forEach(each -> known.add(each.labels().metric()));
    return Suggestions.closest(metric, known)
        .map(name -> "; did you mean " + name + "?")
        .orElse("");
  }

  private static String valuesOf(LabelMatcher matcher, List<Series> family) {
    NavigableSet<String> values = new TreeSet<>();
    family.forEach(each -> values.add(each.labels().get(matcher.name())));
    values.remove("");
    if (values.isEmpty()) {
      return "the metric has no label " + matcher.name();
    }
    List<String> first = new ArrayList<>(values.stream().limit(MAX_LISTED_VALUES).toList());
    if (values.size() > MAX_LISTED_VALUES) {
      first.add("...");
    }
    return "existing values: " + String.join(", ", first);
  }
}
