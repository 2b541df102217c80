package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.Target;
import dev.skew.rehearse.init.Products;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the applications and exporters of a Compose project that no job scrapes or probes. */
record UnscrapedServices(Wiring wiring) {

  List<AuditFinding> findings() {
    List<PrometheusServer> servers =
        wiring.servers().stream()
            .filter(
                each ->
                    each.rules() instanceof RulePatterns patterns
                        && each.container()
                            .map(container -> container.network().isPresent())
                            .orElse(!Mount.isEmbedded(patterns.config().id())))
            .toList();
    List<Target> targets = servers.stream().flatMap(each -> each.targets().stream()).toList();
    if (wiring.firstUnread(Subject.PROMETHEUS).isPresent()
        || targets.stream().anyMatch(each -> each.address().isEmpty())
        || servers.stream()
            .anyMatch(each -> each.hasUnknownJobs() || !each.otherSources().isEmpty())) {
      return List.of();
    }
    Set<String> watched = watchedNames(servers, targets);
    Set<String> outsidePorts =
        targets.stream()
            .filter(each -> wiring.hosts().of(each).isEmpty())
            .map(each -> each.address().orElseThrow().port())
            .collect(Collectors.toSet());
    List<AuditFinding> findings = new ArrayList<>();
    for (PrometheusServer server : servers) {
      List<Container> applications = new ArrayList<>();
      for (Container service : servicesBeside(server)) {
        boolean isReachedByPort =
            !Collections.disjoint(service.network().orElseThrow().ports().keySet(), outsidePorts);
        if (isReachedByPort || !watched.add(service.name())) {
          continue;
        }
        Optional<KnownExporter> exporter =
            KnownExporter.in(service)
                .filter(each -> !service.program().matches("prometheus|alertmanager"));
        if (exporter.isPresent() && service.network().orElseThrow().hasOwnLoopback()) {
          findings.add(
              ConnectionChecks.UNSCRAPED_WORKLOAD
                  .note(
                      service.origin(),
                      "nothing scrapes the exporter " + service.name(),
                      "add a job for it, or remove it")
                  .because(server.origin().says("has no target at its address")));
        } else if (isApplication(service)) {
          applications.add(service);
        }
      }
      unscraped(applications, server).ifPresent(findings::add);
    }
    return findings;
  }

  /** A job that has the name of a service counts for it, whatever its address. */
  private Set<String> watchedNames(List<PrometheusServer> servers, List<Target> targets) {
    Set<String> names = new TreeSet<>();
    servers.forEach(server -> server.jobs().forEach(job -> names.add(job.name())));
    targets.stream()
        .flatMap(each -> Stream.concat(each.address().stream(), each.probed().stream()))
        .flatMap(address -> wiring.hosts().resolve(address.host()).stream())
        .forEach(each -> names.add(each.name()));
    return names;
  }

  private List<Container> servicesBeside(PrometheusServer server) {
    String file = server.container().map(each -> each.origin().source()).orElse("");
    return wiring.containers().stream()
        .filter(each -> each.network().isPresent() && each.origin().source().equals(file))
        .toList();
  }

  private static boolean isApplication(Container service) {
    return Products.byImage(service.image()).isEmpty()
        && Products.byName(service.name()).isEmpty()
        && !service.network().orElseThrow().ports().isEmpty();
  }

  private static Optional<AuditFinding> unscraped(
      List<Container> applications, PrometheusServer server) {
    String names = Listing.of(applications.stream().map(Container::name).toList(), 10);
    return applications.stream()
        .findFirst()
        .map(
            first ->
                ConnectionChecks.UNSCRAPED_WORKLOAD
                    .note(
                        first.origin(),
                        "no job scrapes or probes " + names + " directly",
                        "add a job for each service whose failure should alert")
                    .because(server.origin().says("has no target at such an address")));
  }
}
