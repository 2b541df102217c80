package dev.skew.incidents.analysis;

import dev.skew.incidents.change.AlertingChange.NewAlert;
import dev.skew.incidents.change.UntestableItemException;
import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.monitor.RuleErrors;
import dev.skew.rehearse.simulation.Alarm;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How many of a team's alerts a regression check expects to page, and by when. A new alert has no
 * name yet, so the check expects one more alert on its metrics to page than without it.
 *
 * @param tested the replay with all action items
 */
record ExpectedPages(ItemRun tested, SimulationRunner runner) {

  /** How much later than in the replay an alert may fire or page. */
  static final int TOLERANCE_SECONDS = 60;

  private static final String ADDS_NO_PAGE =
      "as many alerts page without '%s' as with it, so a check could not tell whether your rules have it; leave it out";

  /**
   * At least this many alerts page between the first fault and a time.
   *
   * @param metrics the alerts must read one of these; empty for any alerts
   */
  record Bound(long alerts, List<String> metrics, long endSeconds) {}

  /** One bound for each new alert or, without any, one for the first page of the team's rules. */
  List<Bound> bounds() {
    List<NewAlert> added = tested.variant().item().changes(NewAlert.class);
    if (added.isEmpty()) {
      return pagesOf(tested.run(), List.of()).stream()
          .limit(1)
          .map(first -> new Bound(1, List.of(), latestEnd(first)))
          .toList();
    }
    List<Bound> bounds = new ArrayList<>();
    for (int i = 0; i < added.size(); i++) {
      String text = "alert " + added.get(i).expression();
      bounds.add(
          boundFor(NewAlert.name(i))
              .orElseThrow(() -> new UntestableItemException(ADDS_NO_PAGE.formatted(text))));
    }
    return bounds.stream().distinct().toList();
  }

  /**
   * Simulates the rules without the alert, because its page can delay or inhibit others, which
   * would then stand in for it.
   */
  private Optional<Bound> boundFor(String added) {
    List<String> metrics = metricsOf(added);
    List<Alarm> pages = pagesOf(tested.run(), metrics);
    String name = teamsNameOf(added).orElse(added);
    Optional<Alarm> page = pages.stream().filter(each -> each.alert().equals(name)).findFirst();
    if (page.isEmpty()) {
      return Optional.empty();
    }
    List<Alarm> others = pagesOf(runWithout(List.of(added, name)), metrics);
    for (long end = latestEnd(page.get()); end * SimTime.SECOND >= page.get().fromNanos(); end--) {
      if (alertsUntil(end, pages) > alertsUntil(end, others)) {
        return Optional.of(new Bound(alertsUntil(end, others) + 1, metrics, end));
      }
    }
    return Optional.empty();
  }

  /** The metrics that a new alert names. */
  private List<String> metricsOf(String added) {
    return tested.variant().newAlerts().stream()
        .filter(rule -> rule.name().equals(added))
        .flatMap(rule -> ExprTrees.walk(rule.expression(), VectorSelector.class))
        .map(VectorSelector::metric)
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  private long latestEnd(Alarm page) {
    return Math.min(
        page.fromNanos() / SimTime.SECOND + TOLERANCE_SECONDS,
        tested.variant().scenario().duration().toSeconds());
  }

  private static long alertsUntil(long endSeconds, List<Alarm> pages) {
    return pages.stream()
        .filter(each -> each.fromNanos() <= endSeconds * SimTime.SECOND)
        .map(Alarm::alert)
        .distinct()
        .count();
  }

  private MonitoredRun runWithout(List<String> alerts) {
    AlertingConfig all = tested.variant().alerting();
    AlertingConfig fewer =
        all.withRules(
            all.rules().stream()
                .map(group -> group.only(rule -> !alerts.contains(rule.name())))
                .toList());
    return MonitoredRun.of(Optional.empty(), tested.run().request(), fewer, runner);
  }

  /** The pages of the team's alerts on some metrics, in order. */
  private List<Alarm> pagesOf(MonitoredRun run, List<String> metrics) {
    return pagesOfAllRules(run, metrics)
        .filter(each -> isOfTeam(each.alert()))
        .sorted(Comparator.comparingLong(Alarm::fromNanos))
        .toList();
  }

  /** They are routed as when the check runs: not at all, unless the team has a routing. */
  private Stream<Alarm> pagesOfAllRules(MonitoredRun run, List<String> metrics) {
    AlertingConfig given = tested.replay().monitoring().alerting();
    AlertingConfig config = given.withRules(run.monitoring().ruleGroups());
    AlertAudit audit =
        new AlertAudit(
            run.monitoring(),
            config,
            new RuleErrors(run.monitoring()),
            run.report().virtualNanos());
    return audit.alarmsOn(metrics).stream()
        .filter(each -> each.fromNanos() >= startSeconds() * SimTime.SECOND);
  }

  /** The time from which pages count. */
  long startSeconds() {
    return tested.replay().faultNanos() / SimTime.SECOND;
  }

  /** Whether the team's rules have an alert, or will have it once they have the new ones. */
  private boolean isOfTeam(String alert) {
    return NewAlert.isNew(alert) ? teamsNameOf(alert).isEmpty() : tested.replay().hasOwnRules();
  }

  /** The name under which the team's rules already page for a new alert, if they do. */
  private Optional<String> teamsNameOf(String added) {
    if (!tested.replay().hasOwnRules()) {
      return Optional.empty();
    }
    List<Rule.Alerting> own = tested.replay().monitoring().alerting().alerts();
    return tested.variant().newAlerts().stream()
        .filter(rule -> rule.name().equals(added))
        .flatMap(rule -> own.stream().filter(each -> hasSameCondition(each, rule)))
        .map(Rule::name)
        .filter(this::hasPaged)
        .findFirst();
  }

  private boolean hasPaged(String alert) {
    return pagesOfAllRules(tested.run(), List.of()).anyMatch(each -> each.alert().equals(alert));
  }

  private static boolean hasSameCondition(Rule.Alerting one, Rule.Alerting other) {
    return one.forMillis() == other.forMillis()
        && PromqlEngine.format(one.expression()).equals(PromqlEngine.format(other.expression()));
  }
}
