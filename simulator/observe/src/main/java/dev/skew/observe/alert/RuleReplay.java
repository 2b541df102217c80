package dev.skew.observe.alert;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.SampleLimitException;
import dev.skew.observe.promql.ShardedQuery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/**
 * Evaluates rules over a finished run with range queries, producing the same transitions as {@link
 * RuleEngine}.
 *
 * <p>That is exact if each rule reads only the output of earlier rules. Groups that read their own
 * or later output, such as {@code ALERTS}, or whose templates run queries, are evaluated step by
 * step.
 */
public final class RuleReplay {

  /** Keeps a query within the limit on points. It is halved until the samples fit too. */
  private static final int STEPS_PER_QUERY = 5_000;

  private final RuleSetup setup;
  private final long startMillis;
  private final long endMillis;
  private final Alternatives alternatives;
  private final TransitionSink transitions;

  private RuleReplay(
      RuleSetup setup,
      long startMillis,
      long endMillis,
      Alternatives alternatives,
      TransitionSink transitions) {
    this.setup = setup;
    this.startMillis = startMillis;
    this.endMillis = endMillis;
    this.alternatives = alternatives;
    this.transitions = transitions;
  }

  /** Provides variants of a rule, such as another threshold or {@code for} duration. */
  @FunctionalInterface
  public interface Alternatives {

    List<Rule.Alerting> to(Rule.Alerting rule);
  }

  /**
   * Evaluates rules in an inclusive time range, and alternatives to them, whose series are
   * discarded. Groups that are evaluated step by step have no alternatives.
   *
   * @param setup its source must hold all series of the run and those written to its sink
   * @param sink receives each rule's transitions in time order
   */
  public static void run(
      List<RuleGroup> groups,
      Alternatives alternatives,
      RuleSetup setup,
      long startMillis,
      long endMillis,
      TransitionSink sink) {
    RuleReplay replay = new RuleReplay(setup, startMillis, endMillis, alternatives, sink);
    int first = 0;
    while (first < groups.size()) {
      int last = lastCoupled(groups, first);
      if (last < first) {
        replay.replay(groups.get(first));
        last = first;
      } else {
        replay.step(groups.subList(first, last + 1));
      }
      first = last + 1;
    }
  }

  /**
   * Returns the last group that must be stepped together with {@code first}, or {@code first - 1}.
   */
  private static int lastCoupled(List<RuleGroup> groups, int first) {
    int last = first - 1;
    for (int i = first; i <= Math.max(first, last); i++) {
      for (int j = i; j < groups.size(); j++) {
        if (areCoupled(groups.get(i), groups.get(j), i == j)) {
          last = Math.max(last, j);
        }
      }
    }
    return last;
  }

  private static boolean areCoupled(RuleGroup group, RuleGroup later, boolean isSame) {
    for (int i = 0; i < group.rules().size(); i++) {
      for (int j = isSame ? i : 0; j < later.rules().size(); j++) {
        if (RuleDependencies.mayRead(group.rules().get(i), later.rules().get(j))) {
          return true;
        }
      }
    }
    // With a larger query offset, samples are written after a live reader would have needed them.
    return group.queryOffsetMillis() > later.queryOffsetMillis()
        && later.rules().stream()
            .anyMatch(
                reader ->
                    group.rules().stream()
                        .anyMatch(each -> RuleDependencies.mayRead(reader, each)));
  }

  private void step(List<RuleGroup> groups) {
    RuleEngine engine = new RuleEngine(groups, setup, startMillis);
    while (engine.nextEvaluationMillis() <= endMillis) {
      engine.evaluate(engine.nextEvaluationMillis(), transitions);
    }
  }

  private void replay(RuleGroup group) {
    for (Rule rule : group.rules()) {
      replay(rule.expression(), List.of(SingleRuleEvaluator.of(rule, group, setup)), group);
      if (rule instanceof Rule.Alerting alerting) {
        alternatives.to(alerting).stream()
            .collect(groupingBy(Rule::expression, LinkedHashMap::new, toList()))
            .forEach(
                (expression, variants) ->
                    replay(expression, evaluatorsWithoutOutput(variants, group), group));
      }
    }
  }

  private List<SingleRuleEvaluator> evaluatorsWithoutOutput(
      List<Rule.Alerting> rules, RuleGroup group) {
    SampleAppender discard = (series, atMillis, value) -> {};
    RuleSetup discarding =
        new RuleSetup(setup.engine(), setup.source(), discard, setup.phases(), setup.server());
    return rules.stream().map(rule -> SingleRuleEvaluator.of(rule, group, discarding)).toList();
  }

  /** Rules with the same expression share one query. */
  private void replay(Expr expression, List<SingleRuleEvaluator> variants, RuleGroup group) {
    long interval = group.intervalMillis();
    long offset = group.queryOffsetMillis();
    long stepCount = STEPS_PER_QUERY;
    long from = GroupEvaluator.firstMillis(group, setup.phases(), startMillis);
    while (from <= endMillis) {
      long to = Math.min(from + (stepCount - 1) * interval, endMillis);
      Supplier<Steps> results;
      try {
        results = query(expression, from - offset, to - offset, interval);
      } catch (SampleLimitException e) {
        stepCount = ((to - from) / interval + 1) / 2;
        if (stepCount > 0) {
          continue;
        }
        // Not even one step fits. Instant queries report which of the next ones fail.
        stepCount = STEPS_PER_QUERY;
        to = Math.min(from + (stepCount - 1) * interval, endMillis);
        results = () -> instantQueries(expression);
      }
      for (SingleRuleEvaluator evaluator : variants) {
        Steps steps = results.get();
        for (long at = from; at <= to; at += interval) {
          evaluate(evaluator, steps, at, offset);
        }
      }
      from = to + interval;
    }
  }

  private Supplier<Steps> query(
      Expr expression, long fromMillis, long toMillis, long intervalMillis) {
    if (RuleDependencies.usesRangeBound(expression)) {
      return () -> instantQueries(expression);
    }
    try {
      List<Points> series =
          new ShardedQuery(setup.engine(), setup.source(), expression, intervalMillis)
              .between(fromMillis, toMillis);
      return () -> new Matrix(series);
    } catch (SampleLimitException e) {
      throw e;
    } catch (PromqlQueryException e) {
      // At least one step fails, but others may succeed.
      return () -> instantQueries(expression);
    }
  }

  private Steps instantQueries(Expr expression) {
    RuleQuerier queries = new RuleQuerier(setup.engine(), setup.source());
    return atMillis -> queries.at(expression, atMillis);
  }

  private void evaluate(
      SingleRuleEvaluator evaluator, Steps steps, long atMillis, long offsetMillis) {
    try {
      List<Sample> result = steps.at(atMillis - offsetMillis);
      if (setup.downtime().isDown(Downtime.Server.PROMETHEUS, atMillis)) {
        evaluator.forget(atMillis, transitions);
      } else if (!result.isEmpty() || !evaluator.isIdle()) {
        evaluator.evaluate(atMillis, result, transitions);
      }
    } catch (PromqlException | RuleException e) {
      transitions.failed(evaluator.rule(), atMillis, String.valueOf(e.getMessage()));
    }
  }

  /** The results of an expression, which must be read in time order. */
  private interface Steps {

    List<Sample> at(long atMillis);
  }

  /** Iterates over all series of a range query result in parallel. */
  private static final class Matrix implements Steps {

    private final List<Points> series;
    private final int[] next;

    Matrix(List<Points> series) {
      this.series = series;
      this.next = new int[series.size()];
    }

    @Override
    public List<Sample> at(long atMillis) {
      List<Sample> present = new ArrayList<>();
      for (int i = 0; i < next.length; i++) {
        Points points = series.get(i);
        boolean isPresent =
            next[i] < points.samples().size() && points.samples().millisAt(next[i]) == atMillis;
        if (isPresent) {
          present.add(new Sample(points.labels(), atMillis, points.samples().valueAt(next[i]++)));
        }
      }
      return present;
    }
  }
}
