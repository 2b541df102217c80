package dev.skew.project;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.AlertSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code alert_relabel_configs} of the servers that load a team's rules.
 *
 * @param steps the steps that runs apply; none unless all those servers have the same
 * @param undecided the names of the alerts that a server changes or drops, although runs do not
 */
public record AlertRelabeling(AlertSteps steps, List<String> undecided) {

  static AlertRelabeling of(Wiring wiring) {
    List<PrometheusServer> servers =
        wiring.servers().stream()
            .filter(server -> server.alerting().isConfigured().isPossible())
            .filter(server -> wiring.units().stream().anyMatch(unit -> mayLoad(server, unit)))
            .toList();
    List<Optional<AlertSteps>> versions =
        servers.stream().map(each -> each.alerting().steps()).distinct().toList();
    if (versions.size() == 1 && versions.get(0).isPresent()) {
      return new AlertRelabeling(versions.get(0).orElseThrow(), List.of());
    }
    List<String> undecided = new ArrayList<>();
    for (RuleUnit unit : wiring.units()) {
      for (Rule.Alerting rule : unit.alerts()) {
        if (servers.stream().anyMatch(each -> mayLoad(each, unit) && changes(each, rule))) {
          undecided.add(rule.name());
        }
      }
    }
    return new AlertRelabeling(AlertSteps.NONE, undecided);
  }

  private static boolean mayLoad(PrometheusServer server, RuleUnit unit) {
    return server.rules().loads(unit).filter(Conclusion::isPossible).isPresent();
  }

  private static boolean changes(PrometheusServer server, Rule.Alerting rule) {
    Map<String, String> own = rule.staticLabels().toMap();
    Relabeling.Result sent =
        server.alerting().send(new PartialLabels(own, Set.of(), /* isOpen= */ false));
    return sent.mayBeDropped() || !sent.labels().known().entrySet().containsAll(own.entrySet());
  }
}
