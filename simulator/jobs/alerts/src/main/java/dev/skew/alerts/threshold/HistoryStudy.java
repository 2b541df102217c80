package dev.skew.alerts.threshold;

import dev.skew.alerts.backtest.Backtest;
import dev.skew.alerts.backtest.Firing;
import dev.skew.alerts.backtest.History;
import dev.skew.alerts.backtest.ListedIncident;
import dev.skew.alerts.backtest.RuleResult;
import dev.skew.alerts.context.JobObserver;
import dev.skew.alerts.overlay.Overlay;
import dev.skew.alerts.overlay.Overlays;
import dev.skew.alerts.overlay.RuleResponse;
import dev.skew.alerts.verdict.Verdict;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a history says about a set of rules.
 *
 * @param rules in the order of the alerts
 * @param fired all rules together
 * @param notified the same, counting only the alerts that reached a receiver, when they did
 * @param paged the same for pages
 */
public record HistoryStudy(
    History history,
    SearchPolicy policy,
    Periods periods,
    List<ListedIncident> incidents,
    List<RuleHistory> rules,
    List<Overlay> overlays,
    Tally fired,
    Tally notified,
    Tally paged) {

  /** People note the times of an incident no more exactly than this. */
  public static final long INCIDENT_MARGIN_MILLIS = Duration.ofMinutes(10).toMillis();

  /** Silence for less of the history says nothing about a rule. */
  private static final double MIN_TESTED_SHARE = 0.05;

  /**
   * Studies each rule.
   *
   * @param backtest of these rules, with {@link #INCIDENT_MARGIN_MILLIS} around its incidents
   */
  public static HistoryStudy of(
      Backtest backtest,
      RuleSet ruleSet,
      Adoption adoption,
      SearchPolicy policy,
      JobObserver observer) {
    History history = backtest.history();
    Periods periods = Periods.of(history.range(), policy.holdout());
    List<RuleContext> contexts =
        ruleSet.alerts().stream()
            .map(
                rule ->
                    new RuleContext(
                        backtest, backtest.of(rule).orElseThrow(), periods, policy, observer))
            .toList();
    Peers peers =
        new Peers(
            contexts.stream()
                .filter(each -> !ruleSet.unsent().containsKey(each.rule().name()))
                .toList());
    observer.onActivity("laying faults over the recorded traffic");
    Overlays overlays = Overlays.of(backtest, ruleSet, adoption, observer::stopIfCanceled);
    List<RuleHistory> rules = contexts.stream().map(each -> study(each, peers, overlays)).toList();
    JointScore joint = new JointScore(backtest, ruleSet, contexts);
    return new HistoryStudy(
        history,
        policy,
        periods,
        joint.incidents(),
        rules,
        overlays.list(),
        joint.fired(),
        joint.notified(),
        joint.paged());
  }

  private static RuleHistory study(RuleContext context, Peers peers, Overlays overlays) {
    context.observer().onActivity("trying settings on the history: " + context.rule().name());
    Optional<Tally> recorded =
        Optional.of(context.backtest().recorded(context.rule()))
            .filter(each -> !each.isEmpty())
            .map(each -> context.tally(context.history().recordedTimes(), each));
    Finding finding =
        withoutSearch(context, recorded)
            .map(each -> Finding.of(each, context))
            .orElseGet(() -> search(context, peers, overlays));
    Optional<RuleResponse> response = overlays.responseOf(context.rule());
    Verdict verdict =
        response.map(each -> OverlayVerdict.of(finding.verdict(), each)).orElse(finding.verdict());
    return new RuleHistory(
        context.result(), verdict, finding.tally(), recorded, response, finding.search());
  }

  private record Finding(Verdict verdict, Tally tally, Optional<RuleHistory.SearchResult> search) {
    static Finding of(Verdict verdict, RuleContext context) {
      return new Finding(verdict, context.tally(), Optional.empty());
    }
  }

  private static Finding search(RuleContext context, Peers peers, Overlays overlays) {
    try {
      Ladders ladders = new Ladders(context);
      if (ladders.hasOnlyNaN() && context.result().firings().isEmpty()) {
        return Finding.of(
            Verdict.of(Verdict.Kind.NOT_TESTED, "its value is never a number"), context);
      }
      RuleStudy study = new RuleStudy(context, ladders, peers, overlays);
      return new Finding(study.verdict(), study.tally(), Optional.of(study.result()));
    } catch (TooManyValuesException e) {
      return Finding.of(
          byNoise(context, context.tally(), context.tally().text() + "; " + e.getMessage()),
          context);
    }
  }

  /** Noise is certain even if nothing else about a rule could be tested. */
  private static Verdict byNoise(RuleContext context, Tally tally, String reason) {
    return Verdict.of(
        tally.isWithin(context.policy().pagesPerWeek())
            ? Verdict.Kind.NOT_TESTED
            : Verdict.Kind.NOISY,
        reason);
  }

  /** The verdict on a rule for which no other setting needs to be tried. */
  private static Optional<Verdict> withoutSearch(RuleContext context, Optional<Tally> recorded) {
    if (ExpressionTraits.isHeartbeat(context.rule())) {
      return Optional.of(Verdict.of(Verdict.Kind.NOT_TESTED, "a heartbeat, which fires by design"));
    }
    Optional<Verdict> defect = new DataDefects(context).verdict();
    if (defect.isPresent() || hasEnoughData(context)) {
      return defect;
    }
    String reasons = String.join("; ", context.result().reasons());
    if (recorded.isEmpty()) {
      return Optional.of(Verdict.of(Verdict.Kind.NOT_TESTED, reasons));
    }
    return Optional.of(
        byNoise(
            context,
            recorded.get(),
            "ALERTS shows %s: %s; %s"
                .formatted(
                    Firing.summary(context.backtest().recorded(context.rule())),
                    recorded.get().text(),
                    reasons)));
  }

  private static boolean hasEnoughData(RuleContext context) {
    RuleResult result = context.result();
    return !result.tested().isEmpty()
        && (!result.firings().isEmpty()
            || (double) result.tested().millis()
                >= MIN_TESTED_SHARE * (double) context.history().recordedTimes().millis());
  }

  public boolean hasTestedRule() {
    return rules.stream()
        .anyMatch(each -> each.isTested() && each.verdict().kind() != Verdict.Kind.NOT_TESTED);
  }

  /** In order of time. Of those that overlap, the first stands for the others. */
  public List<ProbableIncident> probableIncidents() {
    List<ProbableIncident> distinct = new ArrayList<>();
    for (ProbableIncident each :
        rules.stream()
            .flatMap(rule -> rule.search().stream())
            .flatMap(search -> search.probableIncidents().stream())
            .sorted(Comparator.comparingLong(found -> found.range().fromMillis()))
            .toList()) {
      if (distinct.stream().noneMatch(other -> other.range().millisWithin(each.range()) > 0)) {
        distinct.add(each);
      }
    }
    return distinct;
  }
}
