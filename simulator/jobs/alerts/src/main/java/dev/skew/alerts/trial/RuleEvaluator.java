package dev.skew.alerts.trial;

import dev.skew.alerts.trial.TrialOutcome.RuleSetResult;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.MetricDemand;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleReplay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.alert.TransitionSink;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates a rule set and its candidate thresholds on a finished run. Thread-safe.
 *
 * @param untested for each alert, the reason why it must not be evaluated, if any
 * @param views each alert is in one of them
 * @param definitions for each alert, a value that is equal for alerts that behave the same in a
 *     run; absent if it interacts with other alerts. Never iterated
 * @param settings the candidates by alert. Never iterated
 */
public record RuleEvaluator(
    RuleSet ruleSet,
    List<Candidates> candidates,
    List<Optional<String>> untested,
    List<RuleView> views,
    IdentityHashMap<Rule, AlertDefinition> definitions,
    IdentityHashMap<Rule, Candidates> settings,
    MetricDemand demand) {

  public static RuleEvaluator of(
      RuleSet ruleSet,
      boolean variesThresholds,
      Function<Rule.Alerting, Optional<String>> untested) {
    return of(ruleSet, variesThresholds, untested, List.of(RuleView.of(ruleSet.groups())));
  }

  public static RuleEvaluator of(
      RuleSet ruleSet,
      boolean variesThresholds,
      Function<Rule.Alerting, Optional<String>> untested,
      List<RuleView> views) {
    IdentityHashMap<Rule, SelectorCoverage> graphs = new IdentityHashMap<>();
    IdentityHashMap<Rule, AlertDefinition> definitions = new IdentityHashMap<>();
    for (RuleView view : views) {
      SelectorCoverage graph = new SelectorCoverage(view.groups(), List.of());
      view.alerts().forEach(each -> graphs.put(each, graph));
      definitions.putAll(AlertDefinition.allIn(view, graph));
    }
    List<Candidates> candidates = new ArrayList<>();
    for (RuleGroup group : ruleSet.groups()) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting alert) {
          long recorded =
              Objects.requireNonNull(graphs.get(rule)).dependencies(rule.expression()).stream()
                  .filter(Rule.Recording.class::isInstance)
                  .mapToLong(each -> ExpressionTraits.windowMillis(each.expression()))
                  .max()
                  .orElse(0);
          long window = recorded + ExpressionTraits.windowMillis(rule.expression());
          candidates.add(Candidates.of(alert, group, window, variesThresholds));
        }
      }
    }
    IdentityHashMap<Rule, Candidates> settings = new IdentityHashMap<>();
    candidates.forEach(each -> settings.put(each.rule(), each));
    return new RuleEvaluator(
        ruleSet,
        List.copyOf(candidates),
        ruleSet.alerts().stream().map(untested).toList(),
        views,
        definitions,
        settings,
        new MetricDemand(ruleSet.groups(), List.of()));
  }

  /**
   * The series of a run, with times since the epoch.
   *
   * @param setup whose source includes what its sink receives
   * @param eventMillis when the routine event starts, or else the start
   */
  record Input(
      RuleSetup setup,
      List<Labels> series,
      Map<String, Long> scrapeMillisByJob,
      long startMillis,
      long eventMillis,
      long endMillis) {}

  /** What an alert did in a run. */
  record Behavior(
      Candidates rule,
      List<AlertTransition> transitions,
      List<List<Episode>> episodes,
      ThresholdProximity proximity,
      Optional<String> failure) {

    /** For the same alert in a rule set that does not vary its threshold. */
    Behavior asWritten(Candidates same) {
      return new Behavior(same, transitions, List.of(episodes.get(rule.own())), proximity, failure);
    }
  }

  /** An alert with its input, and what it did if it was evaluated. */
  private record Evaluated(RuleCoverage coverage, Input input, Optional<Behavior> behavior) {}

  /**
   * Rules that the series cannot exercise are not evaluated.
   *
   * @param inputs gives the run as a view sees it
   * @param known the alerts that were evaluated on this run, by definition; it adds its own
   */
  RuleSetResult evaluate(
      Predicate<Rule.Alerting> isLeftOut,
      Function<RuleView, Input> inputs,
      Map<AlertDefinition, Behavior> known) {
    Set<Rule> excluded = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < untested.size(); i++) {
      if (untested.get(i).isPresent() || isLeftOut.test(ruleSet.alerts().get(i))) {
        excluded.add(ruleSet.alerts().get(i));
      }
    }
    IdentityHashMap<Rule, Evaluated> byRule = new IdentityHashMap<>();
    views.forEach(view -> evaluate(view, inputs.apply(view), excluded, known, byRule));
    List<Evaluated> all =
        ruleSet.alerts().stream().map(each -> Objects.requireNonNull(byRule.get(each))).toList();
    List<List<AlertTransition>> transitions =
        all.stream()
            .map(each -> each.behavior.map(Behavior::transitions).orElse(List.of()))
            .toList();
    List<Observation> observations = new ArrayList<>();
    if (all.isEmpty()) {
      return new RuleSetResult(observations, List.of());
    }
    Input run = all.get(0).input;
    Notifications notifications =
        new Notifications(ruleSet, transitions, run.startMillis, run.endMillis);
    for (int i = 0; i < all.size(); i++) {
      Behavior behavior = all.get(i).behavior.orElse(null);
      observations.add(
          behavior != null
              ? new Observation(
                  all.get(i).coverage,
                  run.endMillis - run.startMillis,
                  FiringPeriod.of(behavior.transitions, run.startMillis),
                  behavior.episodes,
                  List.of(),
                  behavior.proximity,
                  notifications.problems(i),
                  notifications.warnings(i),
                  behavior.failure)
              : Observation.untested(all.get(i).coverage, List.of()));
    }
    return new RuleSetResult(observations, notifications.delivered(), notifications.raised());
  }

  private void evaluate(
      RuleView view,
      Input input,
      Set<Rule> excluded,
      Map<AlertDefinition, Behavior> known,
      IdentityHashMap<Rule, Evaluated> results) {
    SelectorCoverage analysis =
        new SelectorCoverage(view.groups(), input.series, input.scrapeMillisByJob);
    IdentityHashMap<Rule, Behavior> reused = new IdentityHashMap<>();
    Set<Rule> needed = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Rule.Alerting rule : AlertingConfig.of(view.groups()).alerts()) {
      if ((!excluded.contains(rule) && analysis.of(rule).isTestable())
          || ExpressionTraits.isHeartbeat(rule)) {
        Behavior same = known.get(definitions.get(rule));
        Candidates own = settings.get(rule);
        if (same != null && own != null && own.expressions().size() == 1) {
          reused.put(rule, same.asWritten(own));
        } else {
          needed.add(rule);
          recordingsOf(rule, analysis).forEach(needed::add);
        }
      }
    }
    List<RuleGroup> groups =
        view.groups().stream()
            .map(group -> group.only(needed::contains))
            .filter(group -> !group.rules().isEmpty())
            .toList();
    Replayed replayed = replay(groups, input.setup, input);
    for (Rule.Alerting rule : view.alerts()) {
      Behavior behavior = reused.get(rule);
      if (needed.contains(rule)) {
        Candidates own = Objects.requireNonNull(settings.get(rule));
        behavior =
            new Behavior(
                own,
                replayed.of(rule),
                episodes(own, input),
                ThresholdProximity.of(own, replayed.of(rule), input),
                replayed.failureOf(rule, analysis));
        if (definitions.containsKey(rule)) {
          known.putIfAbsent(definitions.get(rule), behavior);
        }
      }
      results.put(rule, new Evaluated(analysis.of(rule), input, Optional.ofNullable(behavior)));
    }
  }

  private static Stream<Rule> recordingsOf(Rule rule, SelectorCoverage analysis) {
    return analysis.dependencies(rule.expression()).stream()
        .filter(Rule.Recording.class::isInstance);
  }

  private static List<List<Episode>> episodes(Candidates rule, Input input) {
    RuleSetup setup = input.setup;
    RuleSetup readOnly =
        new RuleSetup(
            setup.engine(),
            setup.source(),
            (series, at, value) -> {},
            setup.phases(),
            setup.server());
    long interval = rule.group().intervalMillis();
    List<List<Episode>> episodes = new ArrayList<>();
    boolean mayBeTrue = true;
    for (Rule probe : rule.probes()) {

      List<AlertTransition> transitions =
          mayBeTrue
              ? replay(List.of(rule.group().with(List.of(probe))), readOnly, input).of(probe)
              : List.of();
      episodes.add(Episode.of(transitions, input.startMillis, input.endMillis, interval));
      // Later thresholds are less sensitive. Only a group's limit can hide a true condition.
      mayBeTrue = !transitions.isEmpty() || rule.group().limit() > 0;
    }
    return List.copyOf(episodes);
  }

  private static Replayed replay(List<RuleGroup> groups, RuleSetup setup, Input input) {
    Replayed result = new Replayed();
    RuleReplay.run(groups, rule -> List.of(), setup, input.startMillis, input.endMillis, result);
    return result;
  }

  /** The transitions and the first error of each rule. */
  private static final class Replayed implements TransitionSink {
    private final IdentityHashMap<Rule, List<AlertTransition>> transitions =
        new IdentityHashMap<>();
    private final IdentityHashMap<Rule, String> errors = new IdentityHashMap<>();

    @Override
    public void accept(Rule.Alerting rule, AlertTransition transition) {
      transitions.computeIfAbsent(rule, key -> new ArrayList<>()).add(transition);
    }

    @Override
    public void failed(Rule rule, long atMillis, String error) {
      errors.putIfAbsent(rule, error);
    }

    Optional<String> failureOf(Rule rule, SelectorCoverage analysis) {
      return errors.isEmpty()
          ? Optional.empty()
          : Stream.concat(recordingsOf(rule, analysis), Stream.of(rule))
              .filter(errors::containsKey)
              .map(each -> (each.equals(rule) ? "" : "in " + each.name() + ", ") + errors.get(each))
              .findFirst();
    }

    List<AlertTransition> of(Rule rule) {
      return transitions.getOrDefault(rule, List.of());
    }
  }
}
