package dev.skew.alerts.advice;

import dev.skew.alerts.backtest.Backtest;
import dev.skew.alerts.backtest.Firing;
import dev.skew.alerts.backtest.History;
import dev.skew.alerts.backtest.RuleResult;
import dev.skew.alerts.trial.Episode;
import dev.skew.alerts.trial.FiringPeriod;
import dev.skew.alerts.trial.Observation;
import dev.skew.alerts.trial.RuleEvaluator;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.ThresholdProximity;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TrialOutcome.RuleSetResult;
import dev.skew.alerts.trial.TrialOutcome.SentNotification;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Presents a backtest as one more fault-free run, with times since the epoch. */
final class HistoryEvidence {

  private final RuleEvaluator rules;
  private final IdentityHashMap<Rule.Alerting, List<Rule.Alerting>> probes =
      new IdentityHashMap<>();
  private final Backtest backtest;

  private HistoryEvidence(History history, RuleEvaluator rules) {
    this.rules = rules;
    rules.candidates().forEach(each -> probes.put(each.rule(), each.probes()));
    this.backtest =
        Backtest.run(
            history,
            rules.ruleSet().groups(),
            rule -> probes.getOrDefault(rule, List.of()),
            rule -> {});
  }

  static TrialOutcome of(History history, List<RuleEvaluator> evaluators) {
    List<RuleSetResult> results =
        evaluators.stream()
            .map(evaluator -> new HistoryEvidence(history, evaluator).evaluate())
            .toList();
    long millis =
        results.get(RuleRuns.TUNED).rules().stream()
            .mapToLong(Observation::observedMillis)
            .max()
            .orElse(0);
    return new TrialOutcome(Optional.empty(), millis, true, List.of(), results, Optional.empty());
  }

  private RuleSetResult evaluate() {
    return new RuleSetResult(
        rules.candidates().stream().map(this::observe).toList(), notifications());
  }

  private Observation observe(Candidates rule) {
    RuleResult result = backtest.of(rule.rule()).filter(RuleResult::isEvidence).orElse(null);
    if (result == null) {
      return Observation.untested(new RuleCoverage(false, false, List.of()), notes("not", rule));
    }
    List<List<Episode>> episodes = new ArrayList<>();
    List<List<Episode>> incidents = new ArrayList<>();
    // Without a result, assume the worst, so that no setting is recommended on missing evidence.
    List<Episode> unknown = List.of(new Episode(Labels.EMPTY, 0, 1, true));
    for (Rule.Alerting each : probes.getOrDefault(rule.rule(), List.of())) {
      Optional<RuleResult> probe = backtest.of(each).filter(RuleResult::isEvidence);
      episodes.add(probe.map(found -> episodes(found.falsePositives())).orElse(unknown));
      incidents.add(probe.map(found -> episodes(found.incidentFirings())).orElse(List.of()));
    }
    List<FiringPeriod> alarms =
        result.falsePositives().stream()
            .map(Firing::range)
            .map(
                range -> new FiringPeriod(range.fromMillis(), range.toMillis(), range.fromMillis()))
            .toList();
    return new Observation(
        new RuleCoverage(true, false, List.of()),
        result.evidenceMillis(),
        FiringPeriod.merged(alarms),
        episodes,
        incidents,
        new ThresholdProximity(worst(rule), Double.NaN, 0, false, false, false),
        List.of(),
        notes("only partly", rule),
        Optional.empty());
  }

  private List<String> notes(String extent, Candidates rule) {
    return backtest.of(rule.rule()).stream()
        .flatMap(result -> result.reasons().stream())
        .map(reason -> extent + " tested on history: " + reason)
        .toList();
  }

  private double worst(Candidates rule) {
    if (rule.threshold().isEmpty()) {
      return Double.NaN;
    }
    Threshold threshold = rule.threshold().get();
    return backtest.values(rule.rule(), threshold.measured()).reduce(Double.NaN, threshold::worse);
  }

  private static List<Episode> episodes(List<Firing> firings) {
    return firings.stream().map(HistoryEvidence::episode).toList();
  }

  private static Episode episode(Firing firing) {
    boolean isUnfinished = firing.end() == Firing.End.STILL_FIRING;
    return new Episode(
        firing.labels(), firing.range().fromMillis(), firing.range().toMillis(), isUnfinished);
  }

  /** The first notification of each false positive to each receiver. */
  private List<SentNotification> notifications() {
    Map<List<Object>, Integer> ruleOf = new HashMap<>();
    List<Rule.Alerting> alerts = rules.ruleSet().alerts();
    for (int i = 0; i < alerts.size(); i++) {
      Optional<RuleResult> result =
          backtest.of(alerts.get(i)).filter(each -> !ExpressionTraits.isHeartbeat(each.rule()));
      for (Firing each : result.map(RuleResult::falsePositives).orElse(List.of())) {
        ruleOf.put(
            List.of(backtest.withExternalLabels(each.labels()), each.range().fromMillis()), i);
      }
    }
    Routing routing = rules.ruleSet().routing();
    Set<List<Object>> sent = new HashSet<>();
    List<SentNotification> sentNotifications = new ArrayList<>();
    for (Page page : backtest.notifications(routing)) {
      for (Page.Alert alert : page.alerts()) {
        long fired = Math.max(alert.startedAtMillis(), backtest.history().range().fromMillis());
        Integer rule = ruleOf.get(List.<Object>of(alert.labels(), fired));
        if (alert.isFiring()
            && rule != null
            && sent.add(List.of(page.receiver(), alert.labels(), fired))) {
          boolean isPaging = PagingPolicy.isPaging(routing, page.receiver(), alert.labels());
          sentNotifications.add(
              new SentNotification(
                  page.receiver(), page.atMillis(), rule, rule, fired, fired, isPaging));
        }
      }
    }
    return sentNotifications;
  }
}
