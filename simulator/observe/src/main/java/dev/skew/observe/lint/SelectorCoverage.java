package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.PossibleSeries.State;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines whether a set of series can exercise rules and queries.
 *
 * <p>It propagates label sets through expressions and recording rules and ignores sample values. A
 * condition that was never true is therefore testable, and the recording rules need not have been
 * evaluated. Not thread-safe.
 */
public final class SelectorCoverage {

  /** Nesting of expressions and rules beyond which series are assumed to exist. */
  private static final int MAX_DEPTH = 400;

  private static final PossibleSeries UNKNOWN = new PossibleSeries(State.MEASURED, null, List.of());

  private final Map<String, Set<Labels>> seriesByMetric = new TreeMap<>();
  private final Map<String, List<Rule>> writersByMetric = new TreeMap<>();
  private final Map<Expr, PossibleSeries> results = new HashMap<>(); // never iterated
  private final List<String> metrics;
  private Collection<String> otherMetrics = List.of();
  private final Map<String, Long> scrapeMillisByJob;
  private final Deque<Expr> inProgress = new ArrayDeque<>();
  private final Map<Rule, Long> evaluationMillis = new HashMap<>(); // never iterated
  private final long runMillis;
  private final Mode mode;
  private int depth;

  /** Analyzes against series with these labels, each including its metric name. */
  public SelectorCoverage(List<RuleGroup> groups, Collection<Labels> series) {
    this(groups, series, Map.of());
  }

  /**
   * Creates an analysis that also finds ranges too short for the scrape interval of their {@code
   * job}.
   */
  public SelectorCoverage(
      List<RuleGroup> groups, Collection<Labels> series, Map<String, Long> scrapeMillisByJob) {
    this(groups, series, scrapeMillisByJob, Mode.V2, Long.MAX_VALUE);
  }

  /**
   * Creates an analysis that also finds offsets longer than the run, and ranges that only
   * Prometheus 3 leaves empty.
   */
  public SelectorCoverage(
      List<RuleGroup> groups,
      Collection<Labels> series,
      Map<String, Long> scrapeMillisByJob,
      Mode mode,
      long runMillis) {
    this.mode = mode;
    this.runMillis = runMillis;
    this.scrapeMillisByJob = scrapeMillisByJob;
    for (Labels each : series) {
      seriesByMetric.computeIfAbsent(each.metric(), name -> new LinkedHashSet<>()).add(each);
    }
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        evaluationMillis.merge(rule, group.intervalMillis(), Math::min);
        for (String metric : metricsWrittenBy(rule)) {
          writersByMetric.computeIfAbsent(metric, name -> new ArrayList<>()).add(rule);
        }
      }
    }
    metrics =
        Stream.concat(seriesByMetric.keySet().stream(), writersByMetric.keySet().stream()).toList();
  }

  /**
   * Adds names to suggest for an unknown metric, if the series are only some of those that exist.
   */
  public SelectorCoverage suggesting(Collection<String> names) {
    otherMetrics = names;
    return this;
  }

  public static List<String> metricsWrittenBy(Rule rule) {
    return rule.metrics();
  }

  public RuleCoverage of(Rule rule) {
    return of(rule.expression());
  }

  public RuleCoverage of(Expr expression) {
    PossibleSeries result = resultOf(expression);
    boolean isTestable = result.state().isTestable();
    List<Gap> gaps =
        result.gaps().stream()
            .filter(gap -> !(isTestable && isOtherName(gap, expression)))
            .toList();
    return new RuleCoverage(isTestable, result.state().isSpurious(), gaps);
  }

  /** A query that reads both names of a renamed metric is complete with either of them. */
  private boolean isOtherName(Gap gap, Expr query) {
    return gap.cause() == Gap.Cause.UNKNOWN_METRIC
        && gap.expression() instanceof VectorSelector missing
        && ExprTrees.walk(query, VectorSelector.class)
            .map(VectorSelector::metric)
            .filter(seriesByMetric::containsKey)
            .anyMatch(metric -> MetricFacts.areSameMetric(metric, missing.metric()));
  }

  /** Returns a predicate for the metrics that the rules may select. */
  public static Predicate<String> metricsReadBy(List<RuleGroup> groups) {
    Set<String> names = metricNamesIn(groups);
    return metric -> names.contains(metric) || names.contains("");
  }

  /** The metrics that the selectors of rules name; the empty name for a selector without one. */
  public static Set<String> metricNamesIn(List<RuleGroup> groups) {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .flatMap(rule -> ExprTrees.walk(rule.expression(), VectorSelector.class))
        .map(VectorSelector::metric)
        .collect(Collectors.toSet());
  }

  /** The label sets that a rule's expression can return; empty if they are not known. */
  Optional<Set<Labels>> labels(Rule rule) {
    return labels(rule.expression());
  }

  Optional<Set<Labels>> labels(Expr expression) {
    return Optional.ofNullable(resultOf(expression).labels()).filter(all -> !all.isEmpty());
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
          if (writer.mayFeed(selector.matchers()) && found.add(writer)) {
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
      return shortRange(call, operands)
          .map(PossibleSeries::empty)
          .orElseGet(() -> FunctionCoverage.of(call, operands));
    }
    return operands.isEmpty() ? PossibleSeries.CONSTANT : operands.get(0);
  }

  private Optional<Gap> shortRange(Call call, List<PossibleSeries> arguments) {
    if (scrapeMillisByJob.isEmpty()
        || !ExprTrees.isCall(call, WindowCheck.TWO_SAMPLE_FUNCTIONS)
        || arguments.get(0).state() == State.EMPTY) {
      return Optional.empty();
    }
    // A Prometheus 2 range includes its start, where an evaluation or a subquery step can fall.
    long edgeMillis = mode == Mode.V2 ? 1 : 0;
    Expr range = call.arguments().get(0).withoutParens();
    if (range instanceof Expr.Subquery subquery) {
      return shortRange(
          call, subquery.rangeMillis() + edgeMillis, subquery.stepMillis(), "subquery step");
    }
    if (!(range instanceof Expr.MatrixSelector matrix)) {
      return Optional.empty();
    }
    List<Rule> writers = named(writersByMetric, matrix.vector());
    Stream<Long> intervals =
        writers.isEmpty()
            ? Stream.ofNullable(arguments.get(0).labels())
                .flatMap(Set::stream)
                .map(each -> scrapeMillisByJob.getOrDefault(each.get("job"), 0L))
            : writers.stream().map(rule -> evaluationMillis.getOrDefault(rule, 0L));
    return shortRange(
        call,
        matrix.rangeMillis() + (writers.isEmpty() ? 0 : edgeMillis),
        intervals.min(Long::compare).orElse(0L),
        writers.isEmpty() ? "scrape interval" : "evaluation interval");
  }

  private static Optional<Gap> shortRange(
      Call call, long rangeMillis, long intervalMillis, String interval) {
    if (rangeMillis > intervalMillis) {
      return Optional.empty();
    }
    String detail =
        "it needs two samples, but the %s is %s"
            .formatted(interval, Durations.format(intervalMillis));
    return Optional.of(new Gap(Gap.Cause.SHORT_RANGE, call, detail));
  }

  private PossibleSeries select(VectorSelector selector) {
    Set<Labels> family = new LinkedHashSet<>(named(seriesByMetric, selector));
    PossibleSeries result =
        matching(new PossibleSeries(State.MEASURED, family, List.of()), selector);
    PossibleSeries written = PossibleSeries.empty();
    for (Rule writer : named(writersByMetric, selector)) {
      if (writer.mayFeed(selector.matchers())) {
        PossibleSeries output = output(writer);
        family.addAll(Objects.requireNonNullElse(output.labels(), Set.of()));
        written = written.union(matching(output, selector));
      } else {
        family.add(writer.staticLabels());
      }
    }
    result = result.union(written);
    if (result.state() != State.EMPTY
        && selector.shift().at() == null
        && selector.shift().offsetMillis() > runMillis) {
      return PossibleSeries.empty(
          new Gap(Gap.Cause.LONG_OFFSET, selector, "the offset is longer than the run"));
    }
    if (result.state() != State.EMPTY || !result.gaps().isEmpty()) {
      return result;
    }

    return PossibleSeries.empty(
        family.isEmpty()
            ? SelectorDiagnosis.unknownMetric(
                selector, Stream.concat(metrics.stream(), otherMetrics.stream()).toList())
            : SelectorDiagnosis.labelMismatch(selector, family));
  }

  private static PossibleSeries matching(PossibleSeries input, VectorSelector selector) {
    Set<Labels> labels = input.labels();
    if (labels == null || input.state() == State.EMPTY) {
      return input;
    }
    Collection<Labels> kept = labels;
    for (LabelMatcher matcher : selector.matchers()) {
      kept = SelectorDiagnosis.filter(kept, matcher);
    }
    return kept.isEmpty() ? PossibleSeries.empty() : input.withLabels(new LinkedHashSet<>(kept));
  }

  private PossibleSeries resultOf(Expr expression) {
    PossibleSeries result = results.get(expression);
    if (result != null) {
      return result;
    }
    if (inProgress.contains(expression)) {
      // A rule gains no series from its own output. A longer cycle is left undecided.
      return expression.equals(inProgress.peek()) ? PossibleSeries.empty() : UNKNOWN;
    }
    inProgress.push(expression);
    result = analyze(expression);
    inProgress.pop();
    results.put(expression, result);
    return result;
  }

  private PossibleSeries output(Rule rule) {
    PossibleSeries result = resultOf(rule.expression());
    if (rule instanceof Rule.Alerting) {
      return result.through(rule.name()).withLabels(null);
    }
    Map<String, String> added = rule.staticLabels().toMap();
    return result
        .through(rule.name())
        .map(
            each -> {
              Map<String, String> labels = each.toMap();
              labels.putAll(added);
              return Labels.of(labels);
            });
  }

  /** The labels that all series of a rule have. */
  public static Labels staticLabels(Rule rule) {
    return rule.staticLabels();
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
