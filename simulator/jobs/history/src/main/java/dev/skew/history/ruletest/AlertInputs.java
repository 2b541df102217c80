package dev.skew.history.ruletest;

import dev.skew.history.backtest.RecomputedSeries;
import dev.skew.history.backtest.Sampling;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules and samples that decide the state of an alert in a range. Unlike a plan for a download,
 * it leaves out the time that an {@code offset} skips.
 */
final class AlertInputs {
  private record Read(List<LabelMatcher> matchers, TimeRange range) {}

  private final List<RuleGroup> all;
  private final long lookbackMillis;
  private final Predicate<Rule> isEvaluated;
  private final Set<Rule> needed =
      Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated
  private final Set<Rule> path =
      Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated
  private final List<Read> reads = new ArrayList<>();
  private final List<Expr> expressions = new ArrayList<>();

  private AlertInputs(List<RuleGroup> all, long lookbackMillis, Predicate<Rule> isEvaluated) {
    this.all = all;
    this.lookbackMillis = lookbackMillis;
    this.isEvaluated = isEvaluated;
  }

  /**
   * Follows the selectors of a rule through the rules that feed them.
   *
   * @param isEvaluated false for a rule whose output is itself an input
   */
  static AlertInputs of(
      TestedRule rule, TimeRange range, long lookbackMillis, Predicate<Rule> isEvaluated) {
    AlertInputs inputs = new AlertInputs(rule.groups(), lookbackMillis, isEvaluated);
    inputs.addRule(rule.group(), rule.alert(), range);
    return inputs;
  }

  /** The inputs of all rules that have the name of a rule, for a single evaluation. */
  static AlertInputs ofNamesakes(TestedRule rule) {
    AlertInputs inputs = new AlertInputs(rule.groups(), 0, each -> true);
    for (RuleGroup group : rule.groups()) {
      group.rules().stream()
          .filter(each -> each.name().equals(rule.alert().name()))
          .forEach(each -> inputs.addRule(group, each, new TimeRange(0, 0)));
    }
    return inputs;
  }

  private void addRule(RuleGroup group, Rule rule, TimeRange range) {
    if (path.add(rule)) {
      needed.add(rule);
      long stateMillis =
          rule instanceof Rule.Alerting alert ? alert.forMillis() + alert.keepFiringForMillis() : 0;
      addExpression(rule.expression(), window(range, group.queryOffsetMillis(), stateMillis));
      path.remove(rule);
    }
  }

  private void addExpression(Expr expression, TimeRange times) {
    expressions.add(expression);
    if (expression instanceof Expr.VectorSelector selector) {
      addRead(selector, times, lookbackMillis);
    } else if (expression instanceof Expr.MatrixSelector matrix) {
      expressions.add(matrix.vector());
      addRead(matrix.vector(), times, matrix.rangeMillis());
    } else if (expression instanceof Expr.Subquery subquery) {
      addExpression(
          subquery.inner(), window(times, subquery.shift().offsetMillis(), subquery.rangeMillis()));
    } else {
      expression.children().forEach(child -> addExpression(child, times));
    }
  }

  private void addRead(Expr.VectorSelector selector, TimeRange times, long windowMillis) {
    Read read =
        new Read(
            selector.allMatchers(), window(times, selector.shift().offsetMillis(), windowMillis));
    reads.add(read);
    for (RuleGroup group : all) {
      for (Rule rule : group.rules()) {
        if (isEvaluated.test(rule) && rule.mayFeed(read.matchers())) {
          addRule(group, rule, read.range());
        }
      }
    }
  }

  private static TimeRange window(TimeRange times, long offsetMillis, long windowMillis) {
    return new TimeRange(
        times.fromMillis() - offsetMillis - windowMillis, times.toMillis() - offsetMillis);
  }

  /** The alert and the rules that feed it, in their groups. */
  List<RuleGroup> groups() {
    return RuleGroup.only(all, needed::contains);
  }

  Stream<Rule> rules() {
    return groups().stream().flatMap(group -> group.rules().stream());
  }

  /** The parts of their expressions that have a type. */
  <T extends Expr> Stream<T> parts(Class<T> type) {
    return expressions.stream().filter(type::isInstance).map(type::cast);
  }

  TimeRanges times() {
    return new TimeRanges(reads.stream().map(Read::range).toList());
  }

  /**
   * The selected series that have samples, without the stored output of evaluated rules.
   *
   * @param concerned series with these labels count even if a selector excludes them, so that a
   *     test can show the exclusion
   */
  Excerpt from(SeriesSource history, Labels concerned) {
    SeriesSource source = new RecomputedSeries(history, Excerpt.EMPTY, rules().toList());
    Map<Labels, Excerpt.Clipped> selected = new TreeMap<>();
    for (Read read : reads) {
      TimeRange range = read.range();
      List<LabelMatcher> matchers =
          read.matchers().stream().filter(each -> !excludes(each, concerned)).toList();
      for (Series each : source.select(matchers, range.fromMillis(), range.toMillis())) {
        selected.merge(
            each.labels(), new Excerpt.Clipped(each, TimeRanges.of(range)), Excerpt.Clipped::union);
      }
    }
    List<Series> series = new ArrayList<>(selected.values());
    series.removeIf(each -> Sampling.readAll(each).withoutStale().isEmpty());
    return new Excerpt(series);
  }

  private static boolean excludes(LabelMatcher matcher, Labels labels) {
    boolean isExclusion = matcher.matches("");
    return isExclusion && !matcher.matches(labels.withoutName().get(matcher.name()));
  }
}
