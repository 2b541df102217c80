package dev.skew.history.overlay;

import dev.skew.history.backtest.History;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Delays;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Dispatch;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Routes the alerts of a fault. */
final class OverlayRouting {

  /** Alerts that fire at the end of a fault are given this long to pass {@code group_wait}. */
  private static final long WAIT_MILLIS = 15 * 60_000;

  record RuleAlerts(Rule.Alerting rule, List<AlertTransition> transitions) {}

  private final RuleSet rules;
  private final Routing routing;

  OverlayRouting(RuleSet rules, History history) {
    this.rules = rules;
    this.routing = history.withExternalLabels(rules.routing());
  }

  /** Takes the transitions in a fault of each rule. */
  Delays of(Episode fault, List<RuleAlerts> byRule) {
    List<AlertTransition> alerts = inTimeOrder(byRule.stream());
    List<AlertTransition> sent =
        inTimeOrder(byRule.stream().filter(each -> rules.isSent(each.rule)));
    List<Firing> firings = Firing.in(alerts);
    long lastMillis = alerts.stream().mapToLong(AlertTransition::atMillis).max().orElse(0);
    return Delays.of(
        fault, new Dispatch(routing).add(firings, sent).until(lastMillis + WAIT_MILLIS).list());
  }

  private static List<AlertTransition> inTimeOrder(Stream<RuleAlerts> byRule) {
    return byRule
        .flatMap(each -> each.transitions.stream())
        .sorted(Comparator.comparingLong(AlertTransition::atMillis))
        .toList();
  }

  /** False only if no alert of the rule can page, whatever the labels of its series. */
  boolean mayPage(Rule.Alerting rule) {
    if (rule.isHeartbeat() || !rules.isSent(rule)) {
      return false;
    }
    AlertTemplate severity = rule.labels().get("severity");
    if (severity == null || !severity.isConstant()) {
      return true;
    }
    return mayPage(
        routing.root(),
        Labels.of("severity", severity.text(), AlertTransition.ALERT_NAME, rule.name()));
  }

  private boolean mayPage(Route route, Labels known) {
    return LabelMatcher.allow(route.matchers(), known)
        && (PagingPolicy.isPaging(rules.routing(), route.receiver(), known)
            || route.routes().stream().anyMatch(child -> mayPage(child, known)));
  }
}
