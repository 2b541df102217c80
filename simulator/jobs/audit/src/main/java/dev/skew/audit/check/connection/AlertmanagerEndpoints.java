package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Compares how a Prometheus sends its alerts with how its Alertmanager accepts them. */
record AlertmanagerEndpoints(Wiring wiring) {
  private static final String OPERATED_SERVICE = "alertmanager-operated";
  private static final String WEB_CONFIG = "--web.config.file";

  /** Checks an entry of {@code alertmanagers} against the containers at one of its targets. */
  Optional<AuditFinding> checkPlain(ConfigFile entry, List<Container> containers) {
    return entry.hasTemplatedKeys()
            || entry.hasOptionalBlocks()
            || entry.mentions("__scheme__")
            || entry.has("proxy_url")
        ? Optional.empty()
        : ofAll(containers, each -> checkContainer(entry, each));
  }

  /** Checks an endpoint that names the Service which the operator creates. */
  Optional<AuditFinding> checkOperated(ConfigFile endpoint, OperatorSelection sender) {
    if (!endpoint.text("name").equals(OPERATED_SERVICE)
        || endpoint.hasPlaceholders()
        || wiring.overlays().mayPatch(sender.manifest(), "alerting")
        || !wiring.cluster().named(OPERATED_SERVICE).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> namespace =
        endpoint.part("namespace").map(ConfigFile::text).or(sender::namespace);
    List<OperatorSelection> receivers =
        wiring.operator().alertmanagers().stream()
            .filter(each -> wiring.cluster().mayBeIn(each.manifest(), namespace))
            .toList();
    return ofAll(receivers, each -> checkResource(endpoint, each));
  }

  private static <T> Optional<AuditFinding> ofAll(
      List<T> receivers, Function<T, Optional<AuditFinding>> check) {
    List<AuditFinding> findings =
        receivers.stream().flatMap(each -> check.apply(each).stream()).toList();
    return findings.size() == receivers.size() ? findings.stream().findFirst() : Optional.empty();
  }

  /** In a pod, a sidecar or a mesh can terminate TLS. */
  private Optional<AuditFinding> checkContainer(ConfigFile entry, Container container) {
    if (!container.isOfficial()
        || !container.program().equals("alertmanager")
        || container.workload().isPresent()
        || container.hasOtherFiles()
        || container.arguments().stream().anyMatch(Placeholders::areIn)) {
      return Optional.empty();
    }
    String scheme = entry.textOr("scheme", "http");
    Optional<String> path = container.option(WEB_CONFIG);
    if (path.isEmpty()) {
      return checkScheme(entry, scheme, /* servesTls= */ false, container.origin());
    }
    return webSettings(container, path.get())
        .flatMap(
            web ->
                checkScheme(entry, scheme, web.has("tls_server_config"), web.origin())
                    .or(() -> checkLogin(entry, web)));
  }

  private Optional<ConfigFile> webSettings(Container container, String path) {
    return wiring.repository().files().keySet().stream()
        .filter(name -> container.pathsOf(name).contains(path))
        .flatMap(name -> wiring.repository().parse(name).stream())
        .findFirst();
  }

  private static Optional<AuditFinding> checkScheme(
      ConfigFile entry, String scheme, boolean servesTls, Origin server) {
    if (!scheme.equalsIgnoreCase(servesTls ? "http" : "https")) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .error(
                entry.originAt("scheme"),
                servesTls
                    ? "alerts are sent without TLS to an Alertmanager that needs it"
                    : "alerts are sent with TLS to an Alertmanager without it",
                "set scheme: " + (servesTls ? "https" : "http"))
            .because(server.says(servesTls ? "turns on TLS" : "does not turn on TLS")));
  }

  private static Optional<AuditFinding> checkLogin(ConfigFile entry, ConfigFile web) {
    boolean mayLogIn =
        entry.has("basic_auth") || entry.has("http_headers") || entry.has("authorization");
    if (mayLogIn || web.entries("basic_auth_users").isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .error(
                entry.origin(),
                "alerts are sent without a password to an Alertmanager that needs one",
                "add basic_auth")
            .because(web.originAt("basic_auth_users").says("lists its users")));
  }

  /** A chart sets defaults of its own, and a further container can be a proxy. */
  private Optional<AuditFinding> checkResource(ConfigFile endpoint, OperatorSelection receiver) {
    ConfigFile spec = receiver.spec();
    if (receiver.manifest().isGenerated()
        || spec.has("containers")
        || spec.hasTemplatedKeys()
        || Placeholders.areIn(spec.text("portName") + spec.text("routePrefix"))
        || List.of("portName", "routePrefix", "web").stream()
            .anyMatch(key -> wiring.overlays().mayPatch(receiver.manifest(), key))) {
      return Optional.empty();
    }
    boolean mayUseMesh = endpoint.has("tlsConfig") && !spec.has("web", "tlsConfig");
    return checkPort(endpoint, spec)
        .or(() -> checkPrefix(endpoint, spec))
        .or(
            () ->
                mayUseMesh
                    ? Optional.empty()
                    : checkScheme(
                        endpoint,
                        endpoint.textOr("scheme", "http"),
                        spec.has("web", "tlsConfig"),
                        spec.origin()));
  }

  /** The operator uses the port as a pattern for the endpoints that it keeps. */
  private static Optional<AuditFinding> checkPort(ConfigFile endpoint, ConfigFile spec) {
    String port = endpoint.text("port");
    String name = spec.text("portName").isEmpty() ? "web" : spec.text("portName");
    if (!port.matches("[\\w-]+") || List.of(name, "9093", "0").contains(port)) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .error(
                endpoint.originAt("port"),
                "the Service %s accepts no alerts at the port %s".formatted(OPERATED_SERVICE, port),
                "set port: " + name)
            .because(spec.originAt("portName").says("the operator names its port " + name)));
  }

  private static Optional<AuditFinding> checkPrefix(ConfigFile endpoint, ConfigFile spec) {
    String prefix = ServerAddresses.normalized(spec.text("routePrefix"));
    if (ServerAddresses.normalized(endpoint.text("pathPrefix")).equals(prefix)
        || endpoint.mentions("__alerts_path__")) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .error(
                endpoint.originAt("pathPrefix"),
                "this Alertmanager serves its API under " + prefix,
                "set pathPrefix: " + prefix)
            .because(spec.originAt("routePrefix").says("takes that path from routePrefix")));
  }
}
