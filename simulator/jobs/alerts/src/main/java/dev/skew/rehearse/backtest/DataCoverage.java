package dev.skew.rehearse.backtest;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds when the history has the data that a rule needs, following recording rules and alerts. */
final class DataCoverage {
  /** A recording rule's stored output is used if its inputs cover less than this fraction of it. */
  private static final double MIN_INPUT_RATIO = 0.9;

  /**
   * The data behind an expression.
   *
   * @param times the evaluation times at which it has data
   * @param missing selectors without data in the range
   * @param sources rules whose output it reads, directly or indirectly
   */
  record Inputs(TimeRanges times, List<String> missing, List<Rule> sources) {
    private Inputs during(TimeRanges other) {
      return new Inputs(other, missing, sources);
    }

    private Inputs combine(Inputs other, boolean needsBoth) {
      return new Inputs(
          needsBoth ? times.intersect(other.times) : times.union(other.times),
          Stream.concat(missing.stream(), other.missing.stream()).distinct().toList(),
          Stream.concat(sources.stream(), other.sources.stream()).distinct().toList());
    }
  }

  private static final Inputs NONE = new Inputs(TimeRanges.NONE, List.of(), List.of());

  private final History history;
  private final List<Rule> rules;
  private final TimeRanges always;
  private final IdentityHashMap<Rule, Inputs> byRule = new IdentityHashMap<>();
  private final Map<Labels, TimeRanges> bySeries = new HashMap<>();

  DataCoverage(History history, ReadPlan plan) {
    this.history = history;
    this.rules = plan.rules();
    this.always = TimeRanges.of(plan.evaluatedRange());
  }

  Inputs of(Rule rule) {
    // The placeholder ends the recursion of a rule that reads its own output.
    Inputs inputs = byRule.putIfAbsent(rule, NONE);
    if (inputs == null) {
      inputs = of(rule.expression(), history.range());
      byRule.put(rule, inputs);
    }
    return inputs;
  }

  private Inputs of(Expr expression, TimeRange range) {
    if (expression instanceof Expr.VectorSelector selector) {
      return shifted(selector.shift(), 0, range, read -> ofSelector(selector, read));
    }
    if (expression instanceof Expr.MatrixSelector matrix) {
      return shifted(
          matrix.vector().shift(),
          matrix.rangeMillis(),
          range,
          read -> ofSelector(matrix.vector(), read));
    }
    if (expression instanceof Expr.Subquery subquery) {
      return shifted(
          subquery.shift(), subquery.rangeMillis(), range, read -> of(subquery.inner(), read));
    }
    BinaryOperator operator = expression instanceof Expr.Binary binary ? binary.operator() : null;
    if (operator == BinaryOperator.UNLESS) {
      Inputs left = of(expression.children().get(0), range);
      return left.combine(of(expression.children().get(1), range).during(always), true);
    }
    Inputs inputs =
        expression.children().stream()
            .filter(Expr::readsSeries)
            .map(child -> of(child, range))
            .reduce((left, right) -> left.combine(right, operator != BinaryOperator.OR))
            .orElse(NONE.during(always));
    boolean handlesAbsence =
        isAbsent(expression)
            || (operator == BinaryOperator.OR && !expression.children().get(1).readsSeries());
    return handlesAbsence && !inputs.times.isEmpty() ? inputs.during(always) : inputs;
  }

  static boolean isAbsent(Expr expression) {
    return expression instanceof Expr.Call call && call.function().name().startsWith("absent");
  }

  private Inputs shifted(
      Expr.Shift shift, long windowMillis, TimeRange range, Function<TimeRange, Inputs> reader) {
    Inputs inputs = reader.apply(ReadPlan.window(range, shift, windowMillis + 1));
    if (shift.at() instanceof Expr.Shift.Instant && !inputs.times.isEmpty()) {
      return inputs.during(always);
    }
    return inputs.during(
        inputs.times.shift(shift.offsetMillis(), shift.offsetMillis() + windowMillis));
  }

  private Inputs ofSelector(Expr.VectorSelector selector, TimeRange range) {
    List<LabelMatcher> matchers = selector.allMatchers();
    Inputs inputs =
        NONE.during(
            visibility(history.series().select(matchers, Long.MIN_VALUE, range.toMillis())));
    for (Rule rule : rules) {
      if (RuleOutputs.feeds(rule, matchers) && !usesStoredOutput(rule)) {
        Inputs source = of(rule);
        List<String> missing =
            source.missing.stream()
                .map(each -> each.endsWith(")") ? each : each + " (read by " + rule.name() + ")")
                .toList();
        inputs =
            inputs
                .combine(new Inputs(source.times, missing, source.sources), false)
                .combine(new Inputs(TimeRanges.NONE, List.of(), List.of(rule)), false);
      }
    }
    boolean isMissing = inputs.missing.isEmpty() && inputs.times.intersect(range).isEmpty();
    return isMissing
        ? new Inputs(TimeRanges.NONE, List.of(PromqlEngine.format(selector)), inputs.sources)
        : inputs;
  }

  /** Whether the history has the output of a recording rule but not the inputs to recompute it. */
  boolean usesStoredOutput(Rule rule) {
    if (rule instanceof Rule.Alerting) {
      return false;
    }
    TimeRanges stored = visibility(RuleOutputs.stored(rule, history)).intersect(history.range());
    return (double) of(rule).times.intersect(history.range()).millis()
        < MIN_INPUT_RATIO * (double) stored.millis();
  }

  private TimeRanges visibility(List<Series> series) {
    long lookback = history.settings().lookbackMillis();
    List<TimeRange> all = new ArrayList<>();
    for (Series each : series) {
      all.addAll(
          bySeries
              .computeIfAbsent(
                  each.labels(), key -> Sampling.visibility(Sampling.readAll(each), lookback))
              .list());
    }
    return new TimeRanges(all);
  }
}
