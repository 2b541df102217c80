package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Heartbeats;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.Subject;
import java.util.List;

/**
 * Asks whether anyone would notice a dead Prometheus or Alertmanager. Another system can watch
 * them.
 */
record NoHeartbeatCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    if (inspection.wiring().firstUnread(Subject.RULES).isPresent()) {
      return List.of();
    }
    List<Trace> loaded =
        inspection.traces().stream().filter(each -> each.isLoaded().isPossible()).toList();
    List<Trace> heartbeats =
        inspection.traces().stream().filter(each -> Heartbeats.isHeartbeat(each.rule())).toList();
    if (heartbeats.stream().anyMatch(NoHeartbeatCheck::mayArrive)) {
      return List.of();
    }
    return loaded.stream()
        .filter(
            each -> hasOnlyKnownRules(each.server()) && each.delivery().conclusion().isPossible())
        .findFirst()
        .map(each -> unwatched(each.server(), heartbeats))
        .stream()
        .toList();
  }

  private static boolean mayArrive(Trace trace) {
    return trace.isLoaded().isPossible() && trace.delivery().conclusion().isPossible();
  }

  /** A server of an operator can also load rules from other repositories. */
  private static boolean hasOnlyKnownRules(PrometheusServer server) {
    return server.isRunning() || server.rules() instanceof RulePatterns;
  }

  private AuditFinding unwatched(PrometheusServer server, List<Trace> heartbeats) {
    String message = "nothing in these inputs would report a dead Prometheus or Alertmanager";
    String receiver = "to an outside service that pages when it stops arriving";
    if (heartbeats.isEmpty()) {
      return info.note(
              server.origin(),
              message,
              "add an alert with the expression vector(1), and route it " + receiver)
          .because(server.origin().says("loads no alert that always fires"));
    }
    AlertName alert = heartbeats.get(0).alert();
    return info.note(alert.origin(), message, "route this alert " + receiver)
        .because(alert.origin().says(alert + " always fires, but reaches no one"));
  }
}
