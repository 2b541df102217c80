package dev.skew.map.trial;

import dev.skew.map.trial.TrialOutcome.RuleSetResult;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.MetricDemand;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Evaluates a rule set and its candidate thresholds on finished runs. Thread-safe.
 *
 * <p>The alerts are evaluated view by view, since each view gives the series its own names. They
 * are then routed together, since one alert can inhibit another.
 *
 * <p>Equal alerts can be in different groups, so maps and sets compare rules by identity. Their
 * order affects no result.
 */
public final class RuleEvaluator {
  private final RuleSet ruleSet;
  private final List<RuleView> views;
  private final List<Optional<String>> untested;
  private final List<Candidates> candidates;
  private final MetricDemand demand;
  private final List<ViewCoverage> coverages;
  private final IdentityHashMap<Rule, Candidates> candidatesByAlert = new IdentityHashMap<>();

  /** An alert that interacts with other alerts has no key, and never shares its behavior. */
  private final IdentityHashMap<Rule, KnownBehaviors.Key> keys = new IdentityHashMap<>();

  /** Which selectors of an alert match the series of a run, and what it did if it was evaluated. */
  private record AlertResult(
      RunSeries run, RuleCoverage coverage, Optional<AlertBehavior> behavior) {
    List<AlertTransition> transitions() {
      return behavior.map(AlertBehavior::transitions).orElse(List.of());
    }
  }

  /**
   * Chooses the candidate settings of each alert.
   *
   * @param untested gives the reason if an alert must not be evaluated
   * @param views each alert must be in one of them
   */
  public RuleEvaluator(
      RuleSet ruleSet,
      boolean variesThresholds,
      Function<Rule.Alerting, Optional<String>> untested,
      List<RuleView> views) {
    this.ruleSet = ruleSet;
    this.views = List.copyOf(views);
    this.coverages = views.stream().map(ViewCoverage::new).toList();
    this.untested = ruleSet.alerts().stream().map(untested).toList();
    this.demand = new MetricDemand(ruleSet.groups(), List.of());

    IdentityHashMap<Rule, Long> windows = new IdentityHashMap<>();
    IdentityHashMap<Rule, AlertDefinition> definitions = new IdentityHashMap<>();
    for (ViewCoverage each : coverages) {
      each.view().alerts().forEach(alert -> windows.put(alert, windowMillis(alert, each)));
      definitions.putAll(AlertDefinition.allIn(each.view(), each.graph()));
    }
    this.candidates = candidatesOf(ruleSet, windows, variesThresholds);
    for (Candidates each : candidates) {
      candidatesByAlert.put(each.rule(), each);
      Optional.ofNullable(definitions.get(each.rule()))
          .ifPresent(definition -> keys.put(each.rule(), KnownBehaviors.Key.of(definition, each)));
    }
  }

  private static List<Candidates> candidatesOf(
      RuleSet ruleSet, IdentityHashMap<Rule, Long> windows, boolean variesThresholds) {
    List<Candidates> all = new ArrayList<>();
    for (RuleGroup group : ruleSet.groups()) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting alert) {
          long windowMillis =
              Objects.requireNonNull(windows.get(alert), () -> alert.name() + " is in no view");
          all.add(Candidates.of(alert, group, windowMillis, variesThresholds));
        }
      }
    }
    return List.copyOf(all);
  }

  /** How far an alert looks back: its own range, plus the longest of its recording rules. */
  private static long windowMillis(Rule.Alerting alert, ViewCoverage rules) {
    long recordedMillis =
        rules.recordingsReadBy(alert).stream()
            .mapToLong(each -> ExpressionTraits.windowMillis(each.expression()))
            .max()
            .orElse(0);
    return ExpressionTraits.windowMillis(alert.expression()) + recordedMillis;
  }

  public RuleSet ruleSet() {
    return ruleSet;
  }

  public List<RuleView> views() {
    return views;
  }

  /** For each alert, the settings that are tried. */
  public List<Candidates> candidates() {
    return candidates;
  }

  /** For each alert, the reason why no run evaluates it, if there is one. */
  public List<Optional<String>> untested() {
    return untested;
  }

  /** Whether a run must keep a metric for these rules. */
  boolean reads(String metric) {
    return demand.test(metric);
  }

  /**
   * Evaluates the alerts that the series of a run can exercise, and routes those that fire.
   *
   * @param isLeftOut whether this run does not test an alert
   * @param known what alerts are known to do in this run. Identical alerts are not evaluated again,
   *     and new ones are added.
   */
  RuleSetResult evaluate(
      Predicate<Rule.Alerting> isLeftOut,
      Function<RuleView, RunSeries> seriesOf,
      KnownBehaviors known) {
    Set<Rule> excluded = excludedAlerts(isLeftOut);
    IdentityHashMap<Rule, AlertResult> results = new IdentityHashMap<>();
    for (ViewCoverage each : coverages) {
      results.putAll(
          new ViewEvaluation(each, seriesOf.apply(each.view()), known).evaluate(excluded));
    }
    return route(
        ruleSet.alerts().stream().map(each -> Objects.requireNonNull(results.get(each))).toList());
  }

  private Set<Rule> excludedAlerts(Predicate<Rule.Alerting> isLeftOut) {
    Set<Rule> excluded = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < untested.size(); i++) {
      Rule.Alerting alert = ruleSet.alerts().get(i);
      if (untested.get(i).isPresent() || isLeftOut.test(alert)) {
        excluded.add(alert);
      }
    }
    return excluded;
  }

  private RuleSetResult route(List<AlertResult> results) {
    if (results.isEmpty()) {
      return new RuleSetResult(List.of(), List.of());
    }
    RunSeries run = results.get(0).run(); // all views of a run have the same times
    List<List<AlertTransition>> transitions =
        results.stream().map(AlertResult::transitions).toList();
    Notifications notifications = new Notifications(ruleSet, transitions, run);
    List<Observation> observations = new ArrayList<>();
    for (int i = 0; i < results.size(); i++) {
      observations.add(observation(results.get(i), notifications, i));
    }
    return new RuleSetResult(observations, notifications.delivered(), notifications.raised());
  }

  private static Observation observation(
      AlertResult result, Notifications notifications, int alertIndex) {
    if (result.behavior().isEmpty()) {
      return Observation.untested(result.coverage(), List.of());
    }
    AlertBehavior behavior = result.behavior().get();
    RunSeries run = result.run();
    return new Observation(
        result.coverage(),
        run.endMillis() - run.startMillis(),
        Firing.merged(Firing.in(behavior.transitions())).stream()
            .map(each -> each.relativeTo(run.startMillis()))
            .toList(),
        behavior.episodes(),
        /* incidents= */ List.of(),
        behavior.proximity(),
        notifications.problems(alertIndex),
        notifications.warnings(alertIndex),
        behavior.failure());
  }

  /** The evaluation of one view on one run. */
  private final class ViewEvaluation {
    private final RuleView view;
    private final RunSeries run;
    private final KnownBehaviors known;
    private final ViewCoverage rules;
    private final Function<Rule, RuleCoverage> coverage;

    ViewEvaluation(ViewCoverage rules, RunSeries run, KnownBehaviors known) {
      this.view = rules.view();
      this.rules = rules;
      this.run = run;
      this.known = known;
      this.coverage = rules.in(run.series(), run.scrapeMillisByJob());
    }

    IdentityHashMap<Rule, AlertResult> evaluate(Set<Rule> excluded) {
      IdentityHashMap<Rule, AlertBehavior> reused = new IdentityHashMap<>();
      Set<Rule> unknown = Collections.newSetFromMap(new IdentityHashMap<>());
      for (Rule.Alerting alert : testedAlerts(excluded)) {
        knownBehaviorOf(alert)
            .ifPresentOrElse(behavior -> reused.put(alert, behavior), () -> unknown.add(alert));
      }

      ReplayedRules replayed = ReplayedRules.of(groupsNeededBy(unknown), run);
      IdentityHashMap<Rule, AlertResult> results = new IdentityHashMap<>();
      for (Rule.Alerting alert : view.alerts()) {
        Optional<AlertBehavior> behavior =
            unknown.contains(alert)
                ? Optional.of(measureAndShare(alert, replayed))
                : Optional.ofNullable(reused.get(alert));
        results.put(alert, new AlertResult(run, coverage.apply(alert), behavior));
      }
      return results;
    }

    /**
     * Includes the alerts of other views that can affect this one. A heartbeat is always evaluated.
     */
    private List<Rule.Alerting> testedAlerts(Set<Rule> excluded) {
      Predicate<Rule.Alerting> isExercised =
          alert -> !excluded.contains(alert) && coverage.apply(alert).isTestable();
      return rules.alerts().stream().filter(isExercised.or(Rule.Alerting::isHeartbeat)).toList();
    }

    private Optional<AlertBehavior> knownBehaviorOf(Rule.Alerting alert) {
      return Optional.ofNullable(keys.get(alert)).flatMap(known::find);
    }

    /** The groups of the view, with only some alerts and the recording rules that they read. */
    private List<RuleGroup> groupsNeededBy(Set<Rule> alerts) {
      Set<Rule> needed = Collections.newSetFromMap(new IdentityHashMap<>());
      for (Rule alert : alerts) {
        needed.add(alert);
        needed.addAll(rules.recordingsReadBy(alert));
      }
      return RuleGroup.only(view.groups(), needed::contains);
    }

    private AlertBehavior measureAndShare(Rule.Alerting alert, ReplayedRules replayed) {
      Candidates own = Objects.requireNonNull(candidatesByAlert.get(alert));
      List<Rule> recordings = rules.recordingsReadBy(alert);
      Optional<String> failure = replayed.failureOf(alert, recordings);
      if (failure.isEmpty() && run.hasDuplicates()) {
        failure = LatentDuplicates.errorOf(own, recordings, run);
      }
      AlertBehavior behavior =
          AlertBehavior.measure(own, replayed.transitionsOf(alert), failure, run);
      Optional.ofNullable(keys.get(alert)).ifPresent(key -> known.add(key, behavior));
      return behavior;
    }
  }
}
