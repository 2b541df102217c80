package dev.skew.history.backtest;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
   * @param partial the evaluation times at which it reads from a partial response
   * @param refusals why the server did not deliver some of its selectors
   */
  record Inputs(
      TimeRanges times,
      List<String> missing,
      List<Rule> sources,
      TimeRanges partial,
      List<String> refusals) {
    private Inputs during(TimeRanges other) {
      return new Inputs(other, missing, sources, partial, refusals);
    }

    private Inputs lacking(List<String> selectors) {
      return new Inputs(times, selectors, sources, partial, refusals);
    }

    private Inputs through(Rule rule) {
      return new Inputs(times, missing, both(sources, List.of(rule)), partial, refusals);
    }

    private Inputs moved(UnaryOperator<TimeRanges> move) {
      return new Inputs(move.apply(times), missing, sources, move.apply(partial), refusals);
    }

    private Inputs combine(Inputs other, boolean needsBoth) {
      return new Inputs(
          needsBoth ? times.intersect(other.times) : times.union(other.times),
          both(missing, other.missing),
          both(sources, other.sources),
          partial.union(other.partial),
          both(refusals, other.refusals));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
      return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
  }

  private static final Inputs NONE =
      new Inputs(TimeRanges.NONE, List.of(), List.of(), TimeRanges.NONE, List.of());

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

  /** When a part of a rule has data. */
  TimeRanges timesOf(Expr expression) {
    return of(expression, history.range()).times();
  }

  private Inputs of(Expr expression, TimeRange range) {
    if (expression instanceof Expr.VectorSelector selector) {
      return shifted(
          selector.shift(), 0, range, read -> ofSelector(selector, read, this::visibility));
    }
    if (expression instanceof Expr.MatrixSelector matrix) {
      return shifted(
          matrix.vector().shift(),
          matrix.rangeMillis(),
          range,
          read -> ofSelector(matrix.vector(), read, this::sampled));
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
    if (shift.at() instanceof Expr.Shift.Instant) {
      return inputs.moved(times -> times.isEmpty() ? times : always);
    }
    return inputs.moved(
        times -> times.shift(shift.offsetMillis(), shift.offsetMillis() + windowMillis));
  }

  private Inputs ofSelector(
      Expr.VectorSelector selector, TimeRange range, Function<List<Series>, TimeRanges> presence) {
    List<LabelMatcher> matchers = selector.allMatchers();
    List<String> refusals = history.missing().refusalsOf(matchers);
    TimeRanges stored =
        refusals.isEmpty()
            ? presence.apply(history.series().select(matchers, Long.MIN_VALUE, range.toMillis()))
            : TimeRanges.NONE;
    Inputs inputs =
        new Inputs(
            stored, List.of(), List.of(), history.missing().partialTimesOf(matchers), refusals);
    for (Rule rule : rules) {
      if (rule.mayFeed(matchers) && !usesStoredOutput(rule)) {
        Inputs source = of(rule);
        List<String> missing =
            source.missing.stream()
                .map(each -> each.endsWith(")") ? each : each + " (read by " + rule.name() + ")")
                .toList();
        inputs = inputs.combine(source.lacking(missing).through(rule), /* needsBoth= */ false);
      }
    }
    // An alert that never fired has no series, which is no lack of data.
    boolean isMissing =
        inputs.missing.isEmpty()
            && inputs.times.intersect(range).isEmpty()
            && rules.stream()
                .noneMatch(
                    each ->
                        each instanceof Rule.Alerting
                            && each.metrics().contains(selector.metric())
                            && each.mayFeed(matchers));
    return isMissing
        ? inputs.during(TimeRanges.NONE).lacking(List.of(PromqlEngine.format(selector)))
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

  /** A long lookback bridges the time between coarse points, but not for a range selector. */
  private TimeRanges sampled(List<Series> series) {
    long usual = EvaluationSettings.DEFAULT.lookbackMillis();
    return history.settings().lookbackMillis() > usual
        ? Sampling.presence(series, usual)
        : visibility(series);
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
