package dev.skew.audit.check.loading;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the Compose services whose {@code extends} cannot be followed. Any setting of such a
 * service can be in the part that was not read, so an alert that depends on it is unknown.
 */
record UnreadServices(Wiring wiring) {
  private static final String PROMETHEUS_PORT = "9090";

  List<AuditFinding> findings() {
    return wiring.containers().stream()
        .flatMap(service -> service.unreadBase().map(place -> finding(service, place)).stream())
        .filter(each -> !each.broken().isEmpty())
        .toList();
  }

  private AuditFinding finding(Container service, Origin place) {
    List<Part> dependent = new ArrayList<>();
    for (PrometheusServer server : wiring.servers()) {
      List<Target> addresses = targetsOf(server, service);
      addresses.forEach(each -> dependent.add(each.part()));
      if (mayRun(service, server, addresses)) {
        dependent.add(server.part());
      }
    }
    return LoadingChecks.INVALID_FILE
        .note(
            place,
            service.name() + " extends a service that is missing or could not be read",
            "correct the reference or the file that it names, or add that file to the audit")
        .breaking(dependent);
  }

  /** The addresses of a service that a server scrapes or sends its alerts to. */
  private List<Target> targetsOf(PrometheusServer server, Container service) {
    return Stream.concat(server.targets().stream(), server.alerting().alertmanagers().stream())
        .filter(target -> wiring.hosts().of(target).contains(service))
        .toList();
  }

  /** A service without an image can be any program, unless its port shows that it is another. */
  private static boolean mayRun(
      Container service, PrometheusServer server, List<Target> addresses) {
    if (server.container().isPresent()) {
      return server.container().get().equals(service);
    }
    boolean hasOtherPort =
        addresses.stream()
            .flatMap(each -> each.address().stream())
            .anyMatch(address -> !address.port().equals(PROMETHEUS_PORT));
    return server.rules() instanceof RulePatterns
        && (service.program().equals("prometheus") || (service.image().isEmpty() && !hasOtherPort));
  }
}
