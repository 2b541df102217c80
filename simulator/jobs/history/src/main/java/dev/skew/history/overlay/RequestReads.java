package dev.skew.history.overlay;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows expressions through recording rules to the request metrics that they read. */
final class RequestReads {

  /**
   * Limits the search, which also ends the recursion of a recording rule that reads its own output.
   */
  private static final int MAX_STEPS = 1_000;

  private final MetricSettings settings;
  private final RecordingRules recordings;
  private final Map<String, Optional<RequestMetric>> metrics = new TreeMap<>();
  private final Map<String, RequestMetric> totals = new HashMap<>(); // never iterated

  /** An expression with what the expressions around it apply to it. */
  private record Nested(
      Expr expression, List<LabelMatcher> outer, long windowMillis, long offsetMillis) {

    Nested enter(Expr inner, long moreWindowMillis, long moreOffsetMillis) {
      return new Nested(
          inner, outer, windowMillis + moreWindowMillis, offsetMillis + moreOffsetMillis);
    }

    Nested enter(Rule writer, Expr.VectorSelector selector) {
      List<LabelMatcher> matchers = new ArrayList<>(outer);
      matchers.addAll(selector.matchers());
      if (writer instanceof Rule.Recording recording) {
        matchers.removeIf(each -> recording.labels().has(each.name()));
      }
      return new Nested(
          writer.expression(),
          matchers,
          windowMillis,
          offsetMillis + selector.shift().offsetMillis());
    }

    RequestRead read(RequestMetric metric, Expr.VectorSelector selector) {
      return new RequestRead(
          metric, selector, outer, windowMillis, offsetMillis + selector.shift().offsetMillis());
    }
  }

  RequestReads(RuleSet rules, Adoption adoption) {
    this.settings = adoption.profile().metrics();
    this.recordings = RecordingRules.of(rules.groups());
    rules.alerts().forEach(rule -> pairErrorCounters(of(rule.expression())));
  }

  private void pairErrorCounters(List<RequestRead> reads) {
    List<RequestMetric> counters =
        reads.stream()
            .map(RequestRead::metric)
            .filter(each -> each.part() == RequestMetric.Part.COUNT)
            .distinct()
            .toList();
    if (counters.size() == 1) {
      reads.stream()
          .filter(RequestRead::countsErrors)
          .forEach(each -> totals.putIfAbsent(each.metric().name(), counters.get(0)));
    }
  }

  /**
   * Returns an empty list if the expression also reads anything else, on which the effect of a
   * fault is unknown.
   */
  List<RequestRead> of(Expr expression) {
    List<RequestRead> reads = new ArrayList<>();
    Deque<Nested> pending = new ArrayDeque<>(List.of(new Nested(expression, List.of(), 0, 0)));
    for (int steps = 0; steps < MAX_STEPS && !pending.isEmpty(); steps++) {
      Nested next = pending.remove();
      List<Nested> inner = inside(next);
      pending.addAll(inner);
      if (inner.isEmpty() && next.expression instanceof Expr.VectorSelector selector) {
        Optional<RequestMetric> metric =
            metrics.computeIfAbsent(selector.metric(), name -> RequestMetric.of(name, settings));
        if (metric.isEmpty() || selector.shift().at() != null) {
          return List.of();
        }
        reads.add(next.read(metric.get(), selector));
      }
    }
    return pending.isEmpty() ? reads : List.of();
  }

  private List<Nested> inside(Nested nested) {
    if (nested.expression instanceof Expr.VectorSelector selector) {
      return recordings.writersOf(selector).stream()
          .map(each -> nested.enter(each, selector))
          .toList();
    }
    if (nested.expression instanceof Expr.MatrixSelector matrix) {
      return List.of(nested.enter(matrix.vector(), matrix.rangeMillis(), 0));
    }
    if (nested.expression instanceof Expr.Subquery subquery) {
      return List.of(
          nested.enter(subquery.inner(), subquery.rangeMillis(), subquery.shift().offsetMillis()));
    }
    return nested.expression.children().stream().map(each -> nested.enter(each, 0, 0)).toList();
  }

  List<Rule> recordingsOf(Expr expression) {
    return recordings.readBy(expression);
  }

  List<RequestMetric> metrics() {
    return metrics.values().stream().flatMap(Optional::stream).toList();
  }

  /** The counter of all requests that a rule reads together with a counter of errors. */
  Optional<RequestMetric> totalOf(RequestMetric errors) {
    return Optional.ofNullable(totals.get(errors.name()));
  }

  /** The selectors of the series from which the effect of a fault on a read is computed. */
  List<Expr.VectorSelector> siblingsOf(RequestRead read) {
    RequestMetric metric = read.metric();
    if (read.countsErrors()) {
      return totalOf(metric)
          .map(total -> selector(read, total.name(), read.serviceMatchers()))
          .stream()
          .toList();
    }
    List<LabelMatcher> wide = metric.widen(read.selector().matchers());
    return Stream.of(metric.name(), metric.countName())
        .distinct()
        .map(name -> selector(read, name, wide))
        .toList();
  }

  private static Expr.VectorSelector selector(
      RequestRead read, String name, List<LabelMatcher> matchers) {
    return new Expr.VectorSelector(name, matchers, new Expr.Shift(0, null), read.selector().span());
  }
}
