package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Alarm;
import java.util.List;
import java.util.Optional;

/**
 * Which alerts are meant to page, whatever a team's routing does with them: those that would page
 * without one.
 *
 * @param defaultRouting empty in a model that decides by {@link Alarm#isFor}
 */
public record PagingIntent(Optional<Routing> defaultRouting) {

  public static PagingIntent of(List<Rule.Alerting> alerts, Model model) {
    return new PagingIntent(
        ModelFeature.SHARED_DEFAULT_ROUTING.isIn(model)
            ? Optional.of(DefaultRouting.of(alerts))
            : Optional.empty());
  }

  boolean includes(Labels alert) {
    return defaultRouting
        .map(routing -> PagingPolicy.whyNotPaging(routing, alert).isEmpty())
        .orElseGet(() -> Alarm.isFor(alert.get("severity")));
  }

  /** A templated severity can become any. */
  public boolean mayInclude(Rule.Alerting rule) {
    AlertTemplate severity = rule.labels().get("severity");
    return (severity != null && !severity.isConstant()) || includes(rule.staticLabels());
  }
}
