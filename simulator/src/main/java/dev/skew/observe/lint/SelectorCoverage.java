package dev.skew.observe.lint;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.PossibleSeries.State;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines whether a set of series can exercise rules and queries.
 *
 * <p>It propagates label sets through expressions and recording rules and ignores sample values. A
 * condition that was never true is therefore testable, and the recording rules need not have been
 * evaluated. Not thread-safe.
 */
public final class SelectorCoverage {

  private static final List<String> ALERT_METRICS = List.of("ALERTS", "ALERTS_FOR_STATE");

  /** Nesting of expressions and rules beyond which series are assumed to exist. */
  private static final int MAX_DEPTH = 400;

  private static final PossibleSeries UNKNOWN = new PossibleSeries(State.MEASURED, null, List.of());

  private final Map<String, Set<Labels>> seriesByMetric = new TreeMap<>();
  private final Map<String, List<Rule>> writersByMetric = new TreeMap<>();
  private final Map<Expr, PossibleSeries> results = new HashMap<>(); // never iterated
  private int depth;

  /** Analyzes against series with these labels, each including its metric name. */
  public SelectorCoverage(List<RuleGroup> groups, Collection<Labels> series) {
    for (Labels each : series) {
      seriesByMetric.computeIfAbsent(each.metric(), name -> new TreeSet<>()).add(each);
    }
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        for (String metric : rule instanceof Rule.Alerting ? ALERT_METRICS : List.of(rule.name())) {
          writersByMetric.computeIfAbsent(metric, name -> new ArrayList<>()).add(rule);
        }
      }
    }
  }

  /** Analyzes against all series that an in-memory source has in a time range. */
  public static SelectorCoverage of(
      List<RuleGroup> groups, SeriesSource source, long fromMillis, long toMillis) {
    List<Series> all = source.select(List.of(), fromMillis, toMillis);
    return new SelectorCoverage(groups, all.stream().map(Series::labels).toList());
  }

  public RuleCoverage of(Rule rule) {
    return of(rule.expression());
  }

  public RuleCoverage of(Expr expression) {
    PossibleSeries result = analyze(expression);
    return new RuleCoverage(
        result.state().isTestable(), result.state().isSpurious(), result.gaps());
  }

  /** The label sets that a rule's expression can return; empty if they are not known. */
  Optional<Set<Labels>> labels(Rule rule) {
    return Optional.ofNullable(analyze(rule.expression()).labels()).filter(all -> !all.isEmpty());
  }

  /** The rules whose output an expression reads, directly or indirectly, nearest first. */
  public List<Rule> dependencies(Expr expression) {
    Set<Rule> found = new LinkedHashSet<>();
    Deque<Expr> pending = new ArrayDeque<>(List.of(expression));
    while (!pending.isEmpty()) {
      Expr next = pending.remove();
      pending.addAll(next.children());
      if (next instanceof VectorSelector selector) {
        for (Rule writer : named(writersByMetric, selector)) {
          if (mayWrite(writer, selector) && found.add(writer)) {
            pending.add(writer.expression());
          }
        }
      }
    }
    return List.copyOf(found);
  }

  private PossibleSeries analyze(Expr expression) {
    if (depth >= MAX_DEPTH) {
      return UNKNOWN;
    }
    depth++;
    PossibleSeries result =
        expression instanceof VectorSelector selector ? select(selector) : combine(expression);
    depth--;
    return result;
  }

  private PossibleSeries combine(Expr expression) {
    List<PossibleSeries> operands = new ArrayList<>();
    for (Expr child : expression.children()) {
      operands.add(analyze(child));
    }
    if (expression instanceof Binary binary) {
      return BinaryCoverage.of(binary, operands.get(0), operands.get(1));
    }
    if (expression instanceof Aggregate aggregate) {
      return FunctionCoverage.of(aggregate, operands);
    }
    if (expression instanceof Call call) {
      return FunctionCoverage.of(call, operands);
    }
    return operands.isEmpty() ? PossibleSeries.CONSTANT : operands.get(0);
  }

  private PossibleSeries select(VectorSelector selector) {
    Set<Labels> family = new TreeSet<>(named(seriesByMetric, selector));
    PossibleSeries result =
        matching(new PossibleSeries(State.MEASURED, family, List.of()), selector);
    PossibleSeries written = PossibleSeries.empty(List.of());
    for (Rule writer : named(writersByMetric, selector)) {
      if (mayWrite(writer, selector)) {
        PossibleSeries output = output(writer);
        family.addAll(Objects.requireNonNullElse(output.labels(), Set.of()));
        written = written.union(matching(output, selector));
      } else {
        family.add(staticLabels(writer));
      }
    }
    result = result.union(written);
    if (result.state() != State.EMPTY || !result.gaps().isEmpty()) {
      return result;
    }
    Set<String> known = new TreeSet<>(seriesByMetric.keySet());
    known.addAll(writersByMetric.keySet());
    return PossibleSeries.empty(
        List.of(
            family.isEmpty()
                ? SelectorDiagnosis.unknownMetric(selector, known)
                : SelectorDiagnosis.labelMismatch(selector, family)));
  }

  private static PossibleSeries matching(PossibleSeries input, VectorSelector selector) {
    Set<Labels> labels = input.labels();
    if (labels == null || input.state() == State.EMPTY) {
      return input;
    }
    Set<Labels> kept = new TreeSet<>(labels);
    selector.matchers().forEach(matcher -> kept.removeIf(each -> !matcher.matches(each)));
    return kept.isEmpty() ? PossibleSeries.empty(List.of()) : input.withLabels(kept);
  }

  private PossibleSeries output(Rule rule) {
    PossibleSeries result = results.get(rule.expression());
    if (result == null) {
      // A rule that reads its own output gains no series from it.
      results.put(rule.expression(), PossibleSeries.empty(List.of()));
      result = analyze(rule.expression());
      results.put(rule.expression(), result);
    }
    if (rule instanceof Rule.Alerting) {
      return result.through(rule.name()).withLabels(null);
    }
    Map<String, String> added = staticLabels(rule).toMap();
    return result
        .through(rule.name())
        .map(
            each -> {
              Map<String, String> labels = each.toMap();
              labels.putAll(added);
              return Labels.of(labels);
            });
  }

  private static Labels staticLabels(Rule rule) {
    return rule instanceof Rule.Recording recording
        ? recording.labels().with(Labels.NAME, rule.name())
        : Labels.of(AlertTransition.ALERT_NAME, rule.name());
  }

  private static boolean mayWrite(Rule writer, VectorSelector selector) {
    Labels known = staticLabels(writer);
    return selector.matchers().stream()
        .allMatch(matcher -> !known.has(matcher.name()) || matcher.matches(known));
  }

  private static <T> List<T> named(
      Map<String, ? extends Collection<T>> byMetric, VectorSelector selector) {
    if (!selector.metric().isEmpty()) {
      Collection<T> found = byMetric.get(selector.metric());
      return found == null ? List.of() : List.copyOf(found);
    }
    List<LabelMatcher> matchers =
        selector.matchers().stream().filter(each -> each.name().equals(Labels.NAME)).toList();
    return byMetric.entrySet().stream()
        .filter(entry -> matchers.stream().allMatch(each -> each.matches(entry.getKey())))
        .<T>flatMap(entry -> entry.getValue().stream())
        .toList();
  }
}
