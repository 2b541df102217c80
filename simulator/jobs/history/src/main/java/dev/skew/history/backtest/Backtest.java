package dev.skew.history.backtest;

import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.rule.StepwiseQuery;
import dev.skew.judge.rule.ValueUnit;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleReplay;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Dispatch;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Samples;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/** Determines when alert rules, and alternatives to them, would have fired on a history. */
public final class Backtest {
  private final History history;
  private final HistoryReplay replay;
  private final List<String> storedRecordings;
  private final RecordingRules recordings;
  private final RuleScopes scopes;
  private final List<RuleResult> results = new ArrayList<>();
  private final IdentityHashMap<Rule.Alerting, RuleResult> byRule = new IdentityHashMap<>();

  private Backtest(
      History history,
      HistoryReplay replay,
      List<String> storedRecordings,
      RecordingRules recordings) {
    this.recordings = recordings;
    this.scopes = new RuleScopes(history, recordings);
    this.history = history;
    this.replay = replay;
    this.storedRecordings = storedRecordings;
  }

  /**
   * Evaluates the rules.
   *
   * @param alternatives must read the same series as the rules they replace
   * @param onEvaluated reports progress
   * @throws HistoryException if a limit is exceeded
   */
  public static Backtest run(
      History history,
      List<RuleGroup> groups,
      RuleReplay.Alternatives alternatives,
      Consumer<Rule.Alerting> onEvaluated) {
    ReadPlan plan = new ReadPlan(groups, history.range(), history.settings());
    DataCoverage coverage = new DataCoverage(history, plan);
    List<Rule> evaluated = new ArrayList<>();
    Set<String> stored = new LinkedHashSet<>();
    for (Rule rule : plan.rules()) {
      if (coverage.usesStoredOutput(rule)) {
        stored.add(rule.name());
      } else {
        evaluated.add(rule);
      }
    }
    HistoryReplay replay = new HistoryReplay(history, groups, evaluated);
    replay.run(plan.evaluatedRange(), alternatives, onEvaluated);
    Backtest backtest =
        new Backtest(history, replay, List.copyOf(stored), RecordingRules.of(groups));
    RuleAssessor assessor = new RuleAssessor(history, coverage, replay, backtest.scopes);
    for (Rule rule : evaluated) {
      if (rule instanceof Rule.Alerting alert) {
        backtest.add(assessor.assess(alert));
      }
    }
    return backtest;
  }

  private void add(RuleResult result) {
    results.add(result);
    byRule.put(result.rule(), result);
    for (Rule.Alerting each : replay.alternatives(result.rule())) {
      byRule.put(each, variantOf(result, each));
    }
  }

  private RuleResult variantOf(RuleResult original, Rule.Alerting variant) {
    RuleLog log = replay.log(variant);
    return new RuleResult(
        original.group(),
        variant,
        log.firings(),
        original.episodes(),
        log.pending(),
        original.tested().minus(log.failed()),
        original.evidence().minus(log.failed()),
        original.reasons(),
        log.failed().isEmpty() ? original.failure() : Optional.of(log.firstError()),
        original.loss());
  }

  /** Evaluates another version of a rule, which must read the same series. */
  public RuleResult evaluate(Rule.Alerting rule, Rule.Alerting variant) {
    replay.runVariant(rule, variant);
    return variantOf(of(rule).orElseThrow(), variant);
  }

  /** When the alert really fired; empty if the history has no {@code ALERTS} series for it. */
  public List<Firing> recorded(Rule.Alerting rule) {
    return RecordedFirings.of(rule, replay.group(rule), history);
  }

  /** The time of a rule's first evaluation in the range. */
  public long firstEvaluationMillis(Rule.Alerting rule) {
    return replay.nextEvaluationMillis(rule, history.range().fromMillis());
  }

  /** A query on the history, including the output of the rules. */
  public StepwiseQuery query(Expr expression, long stepMillis) {
    return replay.query(expression, stepMillis);
  }

  /** Parses an expression in the PromQL of the history's server. */
  public Expr parse(String expression) {
    return history.settings().engine(history.memory()).parse(expression);
  }

  /**
   * An expression on the inputs of the recording rules that it reads, where the history has them.
   */
  public Unfolded unfolded(Expr expression) {
    return history.settings().evaluatesRecordingRules()
        ? Unfolded.of(expression, recordings, storedRecordings)
        : new Unfolded(expression, List.of());
  }

  /** The unit of what a rule compares with its threshold. */
  public ValueUnit unitOf(Rule.Alerting rule) {
    return RuleLimit.in(rule.expression())
        .map(limit -> ValueUnit.of(limit, recordings))
        .orElse(ValueUnit.NONE);
  }

  /** The labels that the scopes of incidents are matched against for a rule's alerts. */
  public ScopeLabels scopeOf(Rule.Alerting rule) {
    return scopes.of(rule);
  }

  public History history() {
    return history;
  }

  /** The results of the alerting rules, in file order. */
  public List<RuleResult> results() {
    return List.copyOf(results);
  }

  /** The result of a rule or alternative, by identity; empty if it was not evaluated. */
  public Optional<RuleResult> of(Rule.Alerting rule) {
    return Optional.ofNullable(byRule.get(rule));
  }

  /** Recording rules whose stored output was used because the history lacks their inputs. */
  public List<String> storedRecordings() {
    return storedRecordings;
  }

  /** The values of a part of a rule's expression in tested time outside known incidents. */
  public DoubleStream values(Rule.Alerting rule, Expr expression) {
    return replay
        .query(rule, expression, of(rule).orElseThrow().evidence().shift(1, 0))
        .flatMapToDouble(Samples::values);
  }

  /** What Alertmanager would have delivered for the rules that send it their alerts. */
  public Deliveries deliveries(Routing routing, Predicate<Rule.Alerting> isSent) {
    Dispatch dispatch = new Dispatch(history.withExternalLabels(routing));
    for (RuleResult each : results) {
      if (isSent.test(each.rule())) {
        dispatch.add(each.firings(), each.group().intervalMillis());
      }
    }
    return dispatch.until(history.range().toMillis());
  }
}
