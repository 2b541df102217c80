package dev.skew.audit.trace;

import dev.skew.audit.finding.AlertName;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.rules.RuleUnit;
import java.util.List;

/**
 * Rules with the servers that may evaluate them.
 *
 * @param isLoaded whether any server loads it, including one that the inputs only hint at
 * @param isLeftOut whether it seems to be meant for known servers, none of which loads it
 */
public record PlacedUnit(
    RuleUnit unit, Conclusion isLoaded, List<Loader> loaders, boolean isLeftOut) {

  /** A server, and the rules as it would load them. */
  public record Loader(PrometheusServer server, RuleUnit unit, Conclusion isLoaded) {
    @SuppressWarnings("ReferenceEquality") // each server is read once, and is costly to compare
    public boolean isBy(PrometheusServer other) {
      return server == other;
    }
  }

  public List<AlertName> alertNames() {
    return unit.alerts().stream()
        .map(rule -> new AlertName(rule.name(), unit.originOf(rule)))
        .toList();
  }
}
