package dev.skew.history.backtest;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.runs.input.HistoryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules to evaluate and the samples they need for alert states to be correct in a range. */
public final class ReadPlan {
  /** Lets the first notification of an alert that is already firing fall before the range. */
  private static final long MIN_WARM_UP_MILLIS = 10 * 60_000;

  /** A flapping condition can sustain {@code keep_firing_for} for any length of time. */
  private static final long KEEP_FIRING_WARM_UP_MILLIS = 60 * 60_000;

  private static final long MAX_EVALUATIONS = 5_000_000;

  /**
   * Samples to load.
   *
   * @param needsStaleness whether an instant selector reads them; range selectors ignore markers
   */
  public record Read(
      String selector, List<LabelMatcher> matchers, TimeRange range, boolean needsStaleness) {
    public boolean selects(Labels series) {
      return matchers.stream().allMatch(each -> each.matches(series));
    }

    private Read merge(Read other) {
      long from = Math.min(range.fromMillis(), other.range.fromMillis());
      return new Read(
          selector,
          matchers,
          new TimeRange(from, range.toMillis()),
          needsStaleness || other.needsStaleness);
    }
  }

  private final List<RuleGroup> groups;
  private final TimeRange range;
  private final EvaluationSettings settings;
  private final IdentityHashMap<Rule, Long> starts = new IdentityHashMap<>();
  private final Set<Rule> path = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Read> reads = new ArrayList<>();
  private long startMillis;

  public ReadPlan(List<RuleGroup> groups, TimeRange range, EvaluationSettings settings) {
    this.groups = groups;
    this.range = range;
    this.settings = settings;
    this.startMillis = range.fromMillis();
    for (RuleGroup group : groups) {
      List<Rule> alerts = group.rules().stream().filter(Rule.Alerting.class::isInstance).toList();
      alerts.forEach(rule -> addRule(group, rule, range.fromMillis() - MIN_WARM_UP_MILLIS));
      addStoredAlerts(alerts);
    }
    groups.forEach(this::requireFeasible);
  }

  private void requireFeasible(RuleGroup group) {
    long evaluations = (range.toMillis() - startMillis) / group.intervalMillis();
    if (evaluations > MAX_EVALUATIONS) {
      throw new HistoryException(
          String.format(
              Locale.ROOT,
              "%s: group %s needs %,d evaluations, and the limit is %,d; use a shorter range",
              group.file(),
              group.name(),
              evaluations,
              MAX_EVALUATIONS));
    }
  }

  /** The timestamps of stored alerts show when in its interval the server evaluates a group. */
  private void addStoredAlerts(List<Rule> alerts) {
    if (!alerts.isEmpty()) {
      String names =
          alerts.stream()
              .map(Rule::name)
              .distinct()
              .map(com.google.re2j.Pattern::quote)
              .collect(Collectors.joining("|"));
      List<LabelMatcher> matchers =
          List.of(
              LabelMatcher.equal(Labels.NAME, "ALERTS"),
              LabelMatcher.equal("alertstate", "firing"),
              LabelMatcher.of(LabelMatcher.Kind.MATCH, AlertTransition.ALERT_NAME, names));
      reads.add(
          new Read(
              "ALERTS{%s,%s}".formatted(matchers.get(1), matchers.get(2)), matchers, range, false));
    }
  }

  private void addRule(RuleGroup group, Rule rule, long correctFromMillis) {
    long start = correctFromMillis - 2 * group.intervalMillis();
    if (rule instanceof Rule.Alerting alert) {
      long keep = alert.keepFiringForMillis();
      // Twice the duration covers the longer alternatives that tuning tries.
      start -= 2 * alert.forMillis() + (keep == 0 ? 0 : keep + KEEP_FIRING_WARM_UP_MILLIS);
    }
    if (start < starts.getOrDefault(rule, Long.MAX_VALUE) && path.add(rule)) {
      starts.put(rule, start);
      startMillis = Math.min(startMillis, start);
      addExpression(
          rule.expression(), new TimeRange(start - group.queryOffsetMillis(), range.toMillis()));
      path.remove(rule);
    }
  }

  private void addExpression(Expr expression, TimeRange times) {
    if (expression instanceof Expr.VectorSelector selector) {
      addRead(selector, window(times, selector.shift(), settings.lookbackMillis()), true);
    } else if (expression instanceof Expr.MatrixSelector matrix) {
      addRead(matrix.vector(), window(times, matrix.vector().shift(), matrix.rangeMillis()), false);
    } else if (expression instanceof Expr.Subquery subquery) {
      addExpression(subquery.inner(), window(times, subquery.shift(), subquery.rangeMillis()));
    } else {
      expression.children().forEach(child -> addExpression(child, times));
    }
  }

  static TimeRange window(TimeRange times, Expr.Shift shift, long windowMillis) {
    TimeRange at =
        shift.at() instanceof Expr.Shift.Instant fixed
            ? new TimeRange(fixed.millis(), fixed.millis())
            : times;
    return new TimeRange(
        at.fromMillis() - shift.offsetMillis() - windowMillis,
        at.toMillis() - shift.offsetMillis());
  }

  private void addRead(Expr.VectorSelector selector, TimeRange times, boolean needsStaleness) {
    List<LabelMatcher> matchers = selector.allMatchers();
    String text = PromqlEngine.format(selector.with(Expr.Shift.NONE));
    reads.add(
        new Read(
            text, matchers, new TimeRange(times.fromMillis(), range.toMillis()), needsStaleness));
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        boolean isEvaluated = rule instanceof Rule.Alerting || settings.evaluatesRecordingRules();
        if (isEvaluated && rule.mayFeed(matchers)) {
          addRule(group, rule, times.fromMillis());
        }
      }
    }
  }

  /** The reads, earliest first. A selector is merged into one that matches all of its series. */
  public List<Read> reads() {
    return merge(reads);
  }

  /** The narrower reads that a read stands for, in case it is too large. */
  public List<Read> within(Read wide) {
    return merge(
        reads.stream()
            .filter(
                each ->
                    each.matchers.containsAll(wide.matchers)
                        && !wide.matchers.containsAll(each.matchers))
            .toList());
  }

  private static List<Read> merge(List<Read> reads) {
    Map<List<LabelMatcher>, Read> merged = new LinkedHashMap<>();
    for (Read read :
        reads.stream().sorted(Comparator.comparingInt(each -> each.matchers.size())).toList()) {
      List<LabelMatcher> wider =
          merged.keySet().stream()
              .filter(read.matchers::containsAll)
              .findFirst()
              .orElse(read.matchers);
      merged.merge(wider, read, Read::merge);
    }
    return merged.values().stream()
        .sorted(Comparator.comparingLong(read -> read.range.fromMillis()))
        .toList();
  }

  /** The range, extended by the warm-up. */
  public TimeRange evaluatedRange() {
    return new TimeRange(startMillis, range.toMillis());
  }

  /** The alerting rules and the recording rules that they depend on. */
  List<Rule> rules() {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .filter(starts::containsKey)
        .toList();
  }
}
