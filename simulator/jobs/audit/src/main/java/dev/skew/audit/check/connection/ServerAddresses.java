package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.operator.Monitor;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.ScrapeConfigReader;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the addresses of the targets and Alertmanagers of a Prometheus. */
record ServerAddresses(Wiring wiring, PrometheusServer server) {

  Stream<AuditFinding> findings() {
    return Stream.of(
            server.targets().stream()
                .map(target -> check(target).map(each -> each.breaking(target.part()))),
            server.alerting().alertmanagers().stream()
                .map(
                    target ->
                        checkAlertmanager(target)
                            .map(each -> each.breaking(target.part()))
                            .or(() -> checkDeployed(target))),
            endpoints()
                .map(
                    endpoint ->
                        checkEndpoint(endpoint)
                            .map(
                                each ->
                                    endpoints().count() == 1
                                        ? each.breaking(server.alertingPart())
                                        : each)))
        .flatMap(each -> each)
        .flatMap(Optional::stream);
  }

  private Optional<AuditFinding> check(Target target) {
    if (target.address().isEmpty()) {
      return Optional.empty();
    }
    Address address = target.address().get();
    List<Container> running =
        wiring.servers().stream()
            .filter(each -> each.origin().equals(server.origin()))
            .flatMap(each -> each.container().stream())
            .toList();
    return server.container().isPresent()
        ? ComposeAddresses.checkFromAll(wiring, running, address, target.origin())
        : new ServiceAddresses(wiring, Optional.empty()).check(address, target.origin());
  }

  /** The Services to which a server of the operator sends its alerts. */
  private Stream<ConfigFile> endpoints() {
    return server.rules() instanceof OperatorSelection selection
        ? selection.spec().items("alerting", "alertmanagers").stream()
        : Stream.empty();
  }

  private Optional<AuditFinding> checkEndpoint(ConfigFile endpoint) {
    List<Manifest> services =
        wiring.cluster().named(endpoint.text("name")).stream().filter(Manifest::isService).toList();
    String port = endpoint.text("port");
    if (!services.isEmpty()
        && !port.matches("\\d*")
        && !wiring.overlays().mayPatch("ports")
        && services.stream().noneMatch(each -> Monitor.mayHavePort(each, endpoint))) {
      return Optional.of(
          ConnectionChecks.WRONG_ADDRESS.warning(
              endpoint.origin(),
              "the %s has no port named %s".formatted(services.get(0), port),
              Monitor.adviceOnPort(services.get(0), port)));
    }
    return Address.parse(endpoint.text("name") + "." + endpoint.text("namespace") + ".svc")
        .flatMap(
            address ->
                new ServiceAddresses(wiring, Optional.empty()).check(address, endpoint.origin()))
        .or(
            () ->
                server.rules() instanceof OperatorSelection sender
                    ? new AlertmanagerEndpoints(wiring).checkOperated(endpoint, sender)
                    : Optional.empty());
  }

  private Optional<AuditFinding> checkAlertmanager(Target target) {
    return check(target)
        .or(() -> checkOwnPort(target))
        .or(() -> checkPathPrefix(target))
        .or(() -> checkProtocol(target));
  }

  /** Another repository can deploy the Service, so this is a note that breaks nothing. */
  private Optional<AuditFinding> checkDeployed(Target target) {
    boolean mayBeDeployed =
        server.container().flatMap(Container::workload).isEmpty()
            || !wiring.routers().isEmpty()
            || wiring.repository().releases().stream()
                .anyMatch(each -> each.chart().matches("(?i).*(alert|prom|monitor|metrics).*"))
            || wiring.firstUnread(Subject.DEPLOYMENT).isPresent();
    return target
        .address()
        .filter(each -> !mayBeDeployed && !each.isLoopback())
        .map(Address::host)
        .filter(host -> host.matches("[a-z][a-z0-9-]*") && wiring.cluster().named(host).isEmpty())
        .map(
            host ->
                ConnectionChecks.WRONG_ADDRESS.note(
                    target.origin(),
                    "these files deploy Prometheus, but no Service %s to get its alerts"
                        .formatted(host),
                    "deploy an Alertmanager with that Service, or also pass the files that do"));
  }

  private Optional<AuditFinding> checkProtocol(Target target) {
    if (!(server.rules() instanceof RulePatterns patterns)) {
      return Optional.empty();
    }
    return patterns.config().items("alerting", "alertmanagers").stream()
        .filter(entry -> ScrapeConfigReader.targets(entry, PartialLabels.NONE).contains(target))
        .findFirst()
        .flatMap(
            entry ->
                new AlertmanagerEndpoints(wiring).checkPlain(entry, wiring.hosts().of(target)));
  }

  private Optional<AuditFinding> checkOwnPort(Target target) {
    return target
        .address()
        .filter(this::isOwnAddress)
        .map(
            address ->
                ConnectionChecks.WRONG_ADDRESS.warning(
                    target.origin(),
                    address + " is the address of Prometheus itself",
                    "use the port of Alertmanager, which is 9093 by default"));
  }

  /**
   * Without a container, only a script or a unit file can show that the server has another port.
   */
  private boolean isOwnAddress(Address address) {
    String flag = "--web.listen-address";
    return address.isLoopback()
        && address.port().equals("9090")
        && server
            .container()
            .map(each -> each.option(flag).isEmpty())
            .orElseGet(() -> wiring.references().to(flag).isEmpty());
  }

  private Optional<AuditFinding> checkPathPrefix(Target target) {
    List<Container> services = wiring.hosts().of(target);
    if (services.isEmpty() || !services.stream().allMatch(this::missesApiOf)) {
      return Optional.empty();
    }
    String prefix = routePrefix(services.get(0));
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .error(
                target.origin(),
                "this Alertmanager serves its API under " + prefix,
                "set path_prefix: " + prefix)
            .because(
                services
                    .get(0)
                    .origin()
                    .says(
                        prefix.equals("/")
                            ? "gets no path from --web.route-prefix or --web.external-url"
                            : "takes that path from --web.route-prefix or --web.external-url")));
  }

  /** A proxy, or a program that a script starts, can have a prefix that no flag states. */
  private boolean missesApiOf(Container service) {
    String prefix = routePrefix(service);
    boolean isKnown =
        prefix.equals("/")
            ? service.isOfficial()
                && !service.hasOtherFiles()
                && service.arguments().stream().noneMatch(Placeholders::areIn)
            : prefix.matches("/[\\w/-]+");
    return isKnown
        && server.rules() instanceof RulePatterns patterns
        && patterns.config().items("alerting", "alertmanagers").stream()
            .noneMatch(each -> maySendTo(prefix, each));
  }

  private static boolean maySendTo(String prefix, ConfigFile settings) {
    String stated = settings.text("path_prefix");
    return normalized(stated).equals(prefix)
        || Placeholders.areIn(stated)
        || settings.mentions("__alerts_path__");
  }

  private static String routePrefix(Container alertmanager) {
    return normalized(
        alertmanager
            .option("--web.route-prefix")
            .or(
                () ->
                    alertmanager
                        .option("--web.external-url")
                        .map(url -> url.replaceFirst("^\\w+://[^/]*", "")))
            .orElse(""));
  }

  static String normalized(String prefix) {
    return "/" + prefix.replaceAll("^/|/$", "");
  }
}
