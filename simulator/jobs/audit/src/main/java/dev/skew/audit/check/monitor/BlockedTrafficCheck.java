package dev.skew.audit.check.monitor;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.operator.Operator;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reports the NetworkPolicies that keep Prometheus from a target or from Alertmanager. */
record BlockedTrafficCheck(CheckInfo info) implements Check {
  private static final String ALERTMANAGER_PORT = "9093";
  private static final Fact IS_ENFORCED =
      Origin.ASSUMED.says("your cluster enforces these NetworkPolicies, and has no others");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Wiring wiring = inspection.wiring();
    Optional<NetworkPolicies> policies = NetworkPolicies.of(wiring.deployment());
    // A running server shows which of its connections fail.
    if (policies.isEmpty() || inspection.live().isPresent()) {
      return List.of();
    }
    List<AuditFinding> findings = new ArrayList<>();
    for (PrometheusServer server : wiring.servers()) {
      Optional<NetworkPolicies.Pod> pod =
          Operator.selectionOf(server)
              .map(BlockedTrafficCheck::podOf)
              .or(
                  () ->
                      server
                          .container()
                          .flatMap(Container::workload)
                          .map(each -> podOf(each, wiring)));
      if (pod.isPresent()) {
        Client client = new Client(info, pod.get(), policies.get(), wiring);
        server.jobs().stream()
            .filter(job -> job.isActive().isPossible())
            .flatMap(job -> job.sightings().stream())
            .forEach(each -> client.checkScrape(each).ifPresent(findings::add));
        client.checkAlerting(server).ifPresent(findings::add);
      }
    }
    return findings;
  }

  /** The pod of one Prometheus. */
  private record Client(
      CheckInfo info, NetworkPolicies.Pod pod, NetworkPolicies policies, Wiring wiring) {
    Optional<AuditFinding> checkScrape(Sighting sighting) {
      List<Manifest> workloads = wiring.cluster().workloadsOf(sighting.object());
      if (sighting.target().isEmpty()
          || workloads.stream().anyMatch(each -> each.template().isTrue("spec", "hostNetwork"))) {
        return Optional.empty();
      }
      return check(
              workloads.stream().map(each -> podOf(each, wiring)).toList(),
              sighting.podPort(),
              "the " + sighting.object())
          .map(finding -> finding.breaking(sighting.target().orElseThrow().part()));
    }

    Optional<AuditFinding> checkAlerting(PrometheusServer server) {
      if (Operator.selectionOf(server).isEmpty() || !server.alerting().alertmanagers().isEmpty()) {
        return Optional.empty();
      }
      return check(
              wiring.operator().alertmanagers().stream().map(BlockedTrafficCheck::podOf).toList(),
              ALERTMANAGER_PORT,
              "Alertmanager")
          .map(finding -> finding.breaking(server.alertingPart()));
    }

    /** One destination that can be reached is enough. */
    private Optional<AuditFinding> check(
        List<NetworkPolicies.Pod> destinations, String port, String title) {
      List<Manifest> blocking =
          destinations.stream()
              .flatMap(each -> policies.blocking(pod, each, port).stream())
              .toList();
      if (blocking.isEmpty() || blocking.size() < destinations.size()) {
        return Optional.empty();
      }
      Manifest policy = blocking.get(0);
      return Optional.of(
          info.warning(
                  policy.file().origin(),
                  "the %s keeps Prometheus from %s".formatted(policy, title),
                  "add a rule that allows the connection"
                      + (port.isEmpty() ? "" : " to port " + port))
              .because(IS_ENFORCED));
    }
  }

  private static NetworkPolicies.Pod podOf(OperatorSelection server) {
    String program = server.manifest().kind().toLowerCase(Locale.ROOT);
    boolean hasOtherPolicies =
        server
            .release()
            .filter(each -> each.values().isTrue(program, "networkPolicy", "enabled"))
            .isPresent();
    return new NetworkPolicies.Pod(
        server.namespace(),
        PartialLabels.ANY.with("app.kubernetes.io/name", program),
        hasOtherPolicies);
  }

  private static NetworkPolicies.Pod podOf(Manifest workload, Wiring wiring) {
    PartialLabels labels = workload.template().labels("metadata", "labels");
    boolean mayHaveMore = workload.isGenerated() || !workload.unapplied().isEmpty();
    return new NetworkPolicies.Pod(
        wiring.overlays().namespaceOf(workload),
        mayHaveMore ? labels.opened() : labels,
        workload.isGenerated());
  }
}
