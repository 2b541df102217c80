package dev.skew.audit.check.connection;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of the monitoring that stop with a container or a resource. */
record Dependents(Wiring wiring) {

  List<Part> of(Container container) {
    Stream<Part> servers =
        wiring.servers().stream()
            .filter(
                each ->
                    each.container().map(Container::origin).equals(Optional.of(container.origin())))
            .map(PrometheusServer::part);
    Stream<Part> routers =
        wiring.routers().stream().filter(each -> each.isRunBy(container)).map(Router::part);
    Stream<Part> targets =
        wiring.servers().stream()
            .flatMap(
                each ->
                    Stream.concat(
                        each.targets().stream(), each.alerting().alertmanagers().stream()))
            .filter(
                target ->
                    containersAt(target).stream()
                        .anyMatch(each -> each.origin().equals(container.origin())))
            .map(Target::part);
    return Stream.of(servers, routers, targets).flatMap(each -> each).toList();
  }

  /** The server or the routing that a file configures. */
  List<Part> of(ConfigFile configuration) {
    return Stream.concat(
            wiring.servers().stream().map(PrometheusServer::part),
            wiring.routers().stream().map(Router::part))
        .filter(each -> each.origin().equals(configuration.origin()))
        .toList();
  }

  List<Part> of(Manifest resource) {
    Stream<Part> parts =
        switch (resource.kind()) {
          case "Prometheus" ->
              resource.file().part("spec").stream().flatMap(spec -> of(spec).stream());
          case "Alertmanager" ->
              FileNames.nearest(
                      resource.file().origin().source(),
                      wiring.operator().servers(),
                      each -> each.origin().source())
                  .stream()
                  .map(PrometheusServer::alertingPart);
          case "AlertmanagerConfig" ->
              integrations()
                  .map(Integration::part)
                  .filter(each -> contains(resource.file(), each.origin()));
          default ->
              wiring.monitors().stream()
                  .filter(each -> each.resource().equals(resource))
                  .flatMap(each -> each.parts().stream());
        };
    return parts.toList();
  }

  /** The jobs and the integrations that have a setting, or that take their address from it. */
  List<Part> ofSetting(ConfigFile setting) {
    Origin place = setting.origin();
    return Stream.concat(
            wiring.jobs().stream()
                .filter(job -> job.settings().filter(each -> contains(each, place)).isPresent())
                .map(ScrapeConfig::part),
            integrations()
                .filter(each -> contains(each.settings(), place) || inherits(each, place))
                .map(Integration::part))
        .toList();
  }

  /** A key of the section {@code global} begins with the kind of integration that it is for. */
  private static boolean inherits(Integration integration, Origin place) {
    String prefix = integration.list().replace("email", "smtp").replace("configs", "");
    return integration.global().stream()
        .flatMap(each -> each.entries().entrySet().stream())
        .anyMatch(
            each -> each.getKey().startsWith(prefix) && each.getValue().origin().equals(place));
  }

  private Stream<Integration> integrations() {
    return wiring.routers().stream().flatMap(router -> Integration.of(router).stream());
  }

  private static boolean contains(ConfigFile section, Origin place) {
    return section.descendants().anyMatch(each -> each.origin().equals(place));
  }

  List<Container> containersAt(Target target) {
    Stream<Manifest> named =
        target.address().stream()
            .flatMap(address -> wiring.cluster().namedLike(address.host()).stream());
    List<Manifest> objects = Stream.concat(named, target.workload().stream()).toList();
    List<Container> inPods =
        objects.isEmpty() ? List.of() : wiring.deployment().containersOf(objects);
    return Stream.concat(wiring.hosts().of(target).stream(), inPods.stream()).toList();
  }
}
