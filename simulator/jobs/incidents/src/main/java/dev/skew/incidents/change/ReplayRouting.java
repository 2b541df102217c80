package dev.skew.incidents.change;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The routing of a replay, which compares the times of pages and so always needs one. */
public final class ReplayRouting {

  private ReplayRouting() {}

  /** Completes a configuration with the user's routing, or else the default for its rules. */
  public static AlertingConfig routed(AlertingConfig alerting, Scenario scenario) {
    Routing routing = DefaultRouting.adapt(alerting.routingFor(scenario), alerting.alerts());
    return alerting.withRouting(routing);
  }

  /** What to tell the user if {@link #routed} presumes pages. */
  public static Optional<String> note(AlertingConfig alerting, Scenario scenario) {
    boolean isDefault = alerting.routing().isEmpty() && scenario.routing().equals(Routing.usual());
    return isDefault && !DefaultRouting.presumedAmong(alerting.alerts()).isEmpty()
        ? Optional.of(DefaultRouting.PRESUMPTION)
        : Optional.empty();
  }

  /** The given alerts that the routing of a replay sends as pages. */
  public static List<Rule.Alerting> paging(
      List<Rule.Alerting> alerts, AlertingConfig alerting, Scenario scenario) {
    Routing routing = routed(alerting, scenario).routing().orElseThrow();
    return alerts.stream()
        .filter(rule -> PagingPolicy.whyNotPaging(routing, rule.staticLabels()).isEmpty())
        .toList();
  }

  /**
   * Labels with which a new alert pages: a usual severity, or else those of one of the team's
   * alerts. Empty if the routing pages for none of these.
   */
  static Optional<Map<String, String>> pagingLabels(
      String alert, AlertingConfig alerting, Routing routing) {
    return Stream.concat(
            Stream.of("page", "critical").map(severity -> Labels.of("severity", severity)),
            alerting.alerts().stream().map(Rule::staticLabels))
        .map(labels -> labels.with(AlertTransition.ALERT_NAME, alert))
        .filter(labels -> PagingPolicy.whyNotPaging(routing, labels).isEmpty())
        .map(labels -> labels.without(List.of(AlertTransition.ALERT_NAME)).toMap())
        .findFirst();
  }
}
