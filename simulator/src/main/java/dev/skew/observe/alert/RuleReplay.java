package dev.skew.observe.alert;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/**
 * Evaluates rules over a run that is finished: one query for many evaluations, then the state
 * machines over its steps. The transitions are those of {@link RuleEngine}.
 *
 * <p>That is exact where each rule reads no more than what rules before it have written. Groups
 * that read what they or later ones write, such as {@code ALERTS}, are evaluated step by step, and
 * so are those whose texts ask for series.
 */
public final class RuleReplay {

  /** Few enough for the points and the samples that a query may have. */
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

  /** What might stand in a file instead of a rule: with another threshold, or another hold. */
  @FunctionalInterface
  public interface Alternatives {

    List<Rule.Alerting> to(Rule.Alerting rule);
  }

  /**
   * All transitions of a span of time, both ends included, in the order of instants, groups, rules
   * and labels.
   *
   * @param setup whose source has all series of the run, and shows what its sink takes
   */
  public static List<AlertTransition> run(
      List<RuleGroup> groups, RuleSetup setup, long startMillis, long endMillis) {
    List<AlertTransition> transitions = new ArrayList<>();
    run(
        groups,
        rule -> List.of(),
        setup,
        startMillis,
        endMillis,
        (rule, transition) -> transitions.add(transition));
    transitions.sort(Comparator.comparingLong(AlertTransition::atMillis));
    return transitions;
  }

  /**
   * The same, with what alternatives to the rules would have done in their places. Nothing reads
   * what those would have written, and where groups are evaluated step by step there are none.
   *
   * @param into hears of each rule in the order of time
   */
  public static void run(
      List<RuleGroup> groups,
      Alternatives alternatives,
      RuleSetup setup,
      long startMillis,
      long endMillis,
      TransitionSink into) {
    RuleReplay replay = new RuleReplay(setup, startMillis, endMillis, alternatives, into);
    int first = 0;
    while (first < groups.size()) {
      int last = lastEntangled(groups, first);
      if (last < first) {
        replay.replay(groups.get(first));
        last = first;
      } else {
        replay.step(groups.subList(first, last + 1));
      }
      first = last + 1;
    }
  }

  /** The last of the groups that must be evaluated side by side with one, or one less than it. */
  private static int lastEntangled(List<RuleGroup> groups, int first) {
    int last = first - 1;
    for (int i = first; i <= Math.max(first, last); i++) {
      for (int j = i; j < groups.size(); j++) {
        if (areEntangled(groups.get(i), groups.get(j), i == j)) {
          last = Math.max(last, j);
        }
      }
    }
    return last;
  }

  private static boolean areEntangled(RuleGroup group, RuleGroup later, boolean isSame) {
    for (int i = 0; i < group.rules().size(); i++) {
      for (int j = isSame ? i : 0; j < later.rules().size(); j++) {
        if (Reads.mayRead(group.rules().get(i), later.rules().get(j))) {
          return true;
        }
      }
    }
    // What is written late into the past is not there yet when it is read by the clock.
    return group.queryOffsetMillis() > later.queryOffsetMillis()
        && later.rules().stream()
            .anyMatch(
                reader -> group.rules().stream().anyMatch(each -> Reads.mayRead(reader, each)));
  }

  private void step(List<RuleGroup> groups) {
    RuleEngine engine = new RuleEngine(groups, setup, startMillis);
    while (engine.nextEvaluationMillis() <= endMillis) {
      engine.evaluate(engine.nextEvaluationMillis(), transitions);
    }
  }

  private void replay(RuleGroup group) {
    for (Rule rule : group.rules()) {
      replay(rule.expression(), List.of(RuleRun.of(rule, group, setup)), group);
      if (rule instanceof Rule.Alerting alerting) {
        alternatives.to(alerting).stream()
            .collect(groupingBy(Rule::expression, LinkedHashMap::new, toList()))
            .forEach((expression, alike) -> replay(expression, unheard(alike, group), group));
      }
    }
  }

  private List<RuleRun> unheard(List<Rule.Alerting> rules, RuleGroup group) {
    SampleAppender nowhere = (series, atMillis, value) -> {};
    RuleSetup unheard =
        new RuleSetup(setup.engine(), setup.source(), nowhere, setup.phases(), setup.server());
    return rules.stream().map(rule -> RuleRun.of(rule, group, unheard)).toList();
  }

  /** Rules of one expression need one answer. */
  private void replay(Expr expression, List<RuleRun> alike, RuleGroup group) {
    long interval = group.intervalMillis();
    long offset = group.queryOffsetMillis();
    long span = (STEPS_PER_QUERY - 1) * interval;
    long first = GroupRun.firstMillis(group, setup.phases(), startMillis);
    for (long from = first; from <= endMillis; from += span + interval) {
      long to = Math.min(from + span, endMillis);
      Supplier<Steps> answer = answer(expression, from - offset, to - offset, interval);
      for (RuleRun run : alike) {
        Steps steps = answer.get();
        for (long at = from; at <= to; at += interval) {
          evaluate(run, steps, at, offset);
        }
      }
    }
  }

  private Supplier<Steps> answer(
      Expr expression, long fromMillis, long toMillis, long intervalMillis) {
    Queries queries = new Queries(setup.engine(), setup.source());
    Steps instants = atMillis -> queries.at(expression, atMillis);
    if (Reads.namesSpan(expression)) {
      return () -> instants;
    }
    try {
      List<Points> series =
          setup
              .engine()
              .range(expression, setup.source(), fromMillis, toMillis, intervalMillis)
              .series();
      return () -> new Matrix(series);
    } catch (PromqlQueryException e) {
      // It has no answer at one step at least, and may have one at others.
      return () -> instants;
    }
  }

  private void evaluate(RuleRun run, Steps steps, long atMillis, long offsetMillis) {
    try {
      List<Sample> result = steps.at(atMillis - offsetMillis);
      if (!result.isEmpty() || !run.isIdle()) {
        run.evaluate(atMillis, result, transitions);
      }
    } catch (PromqlException | RuleException e) {
      transitions.failed(run.rule(), atMillis, String.valueOf(e.getMessage()));
    }
  }

  /** What an expression yields, asked for in the order of time. */
  private interface Steps {

    List<Sample> at(long atMillis);
  }

  /** Walks through all series of an answer at once. */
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
        boolean isThere =
            next[i] < points.samples().size() && points.samples().millisAt(next[i]) == atMillis;
        if (isThere) {
          present.add(new Sample(points.labels(), atMillis, points.samples().valueAt(next[i]++)));
        }
      }
      return present;
    }
  }
}
