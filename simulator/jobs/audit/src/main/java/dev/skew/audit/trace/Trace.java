package dev.skew.audit.trace;

import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.PromqlEngine;

/**
 * One way that an alert can take: through one server and one Alertmanager.
 *
 * @param part stands for this way, so that a finding can break only it
 * @param rule the rule, as the server loads it
 */
public record Trace(
    AlertName alert,
    Part part,
    Rule.Alerting rule,
    RuleUnit unit,
    Ruler ruler,
    Conclusion isLoaded,
    Presence series,
    Delivery delivery) {

  public PrometheusServer server() {
    return ruler.server();
  }

  /** The answer before any check has run. */
  public Conclusion conclusionAt(Stage stage) {
    return switch (stage) {
      case LOAD -> isLoaded;
      case SCRAPE -> series.conclusion();
      case MATCH ->
          hasPlaceholder()
              ? Conclusion.unknown(
                  Doubt.TEMPLATED_VALUE, alert.origin().says("has a placeholder in its expression"))
              : Conclusion.YES;
      case DELIVER -> delivery.conclusion();
    };
  }

  public Reliance relianceAt(Stage stage) {
    Reliance others =
        switch (stage) {
          case LOAD -> Reliance.on(server().part()).and(Reliance.on(unit.part()));
          case SCRAPE -> series.reliance();
          case MATCH -> Reliance.NONE;
          case DELIVER -> delivery.reliance();
        };
    return Reliance.on(part).and(others);
  }

  public boolean hasPlaceholder() {
    return Placeholders.areIn(PromqlEngine.format(rule.expression()));
  }
}
