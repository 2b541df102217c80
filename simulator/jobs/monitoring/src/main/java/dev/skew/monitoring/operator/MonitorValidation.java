package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what the API server or the operator rejects in a monitor ({@code
 * pkg/prometheus/resource_selector.go}).
 */
final class MonitorValidation {
  private static final Pattern HOST_AND_PORT =
      Pattern.compile(
          "(?:[\\w.-]++|\\[[\\p{XDigit}:.]++])(?::(?<port>\\d{1,5}))?|[\\p{XDigit}.]*+:[\\p{XDigit}.]*+:[\\p{XDigit}:.]*+");
  private static final int MAX_PORT = 65_535;

  private final Manifest monitor;
  private final MonitorKind kind;
  private final Optional<OperatorSelection> server;
  private final List<Objection> objections = new ArrayList<>();

  private MonitorValidation(Manifest monitor, Optional<OperatorSelection> server) {
    this.monitor = monitor;
    this.kind = MonitorKind.of(monitor);
    this.server = server;
  }

  /** The objections name no parts yet. Without a server, they are those that hold for any. */
  static List<Objection> check(Manifest monitor, Optional<OperatorSelection> server) {
    return new MonitorValidation(monitor, server).run();
  }

  private List<Objection> run() {
    objections.addAll(ResourceSchema.check(monitor, server.flatMap(OperatorSelection::version)));
    server.ifPresent(this::checkClass);
    for (ConfigFile endpoint : kind.endpointsOf(monitor)) {
      checkTimeout(endpoint);
      checkPort(endpoint);
      ClientSettings.check(endpoint)
          .forEach(
              each -> objections.add(rejection(each.place().origin(), each.reason(), each.fix())));
      endpoint.items("dnsSDConfigs").forEach(this::checkDns);
      if (kind == MonitorKind.PROBE) {
        checkProbe(endpoint);
      } else if (kind == MonitorKind.SERVICE) {
        server.ifPresent(each -> checkFileAccess(endpoint, each));
      }
    }
    return objections;
  }

  private void checkClass(OperatorSelection selection) {
    String name = monitor.file().text("spec", "scrapeClass");
    boolean mayExist =
        Placeholders.areIn(name + selection.spec().text("scrapeClasses"))
            || selection.spec().items("scrapeClasses").stream()
                .map(each -> each.text("name"))
                .anyMatch(each -> each.equals(name) || Placeholders.areIn(each));
    if (!name.isEmpty() && !mayExist) {
      objections.add(
          rejection(
                  monitor.file().originAt("spec", "scrapeClass"),
                  "the server has no scrape class " + name,
                  "add the class to the server's scrapeClasses, or remove scrapeClass")
              .unless(selection.overrideOf("scrapeClasses")));
    }
  }

  private void checkTimeout(ConfigFile endpoint) {
    String own = endpoint.text(kind.intervalKey());
    Optional<Long> intervalMillis =
        own.isEmpty()
            ? server.flatMap(each -> MonitorJobs.defaultIntervalMillis(each.spec()))
            : ScrapeConfig.interval(own);
    if (ScrapeConfig.interval(endpoint.text("scrapeTimeout")).orElse(0L)
        > intervalMillis.orElse(Long.MAX_VALUE)) {
      objections.add(
          rejection(
                  endpoint.originAt("scrapeTimeout"),
                  "its scrapeTimeout is longer than the interval",
                  "shorten scrapeTimeout, or set a longer " + kind.intervalKey())
              .unless(
                  own.isEmpty()
                      ? server.flatMap(each -> each.overrideOf("scrapeInterval"))
                      : Optional.empty()));
    }
  }

  private void checkPort(ConfigFile endpoint) {
    endpoint
        .part("port")
        .filter(
            port -> kind.selectsObjects() && port.root().isPlain() && port.text().matches("\\d+"))
        .ifPresent(
            port ->
                objections.add(
                    rejection(port.origin(), "its port is a number", "use the name of the port")));
  }

  private void checkProbe(ConfigFile spec) {
    if (!spec.has("targets", "staticConfig")
        && !spec.has("targets", "ingress")
        && !Placeholders.areIn(spec.text("targets"))) {
      objections.add(
          rejection(
              spec.originAt("targets"),
              "it has no targets",
              "add targets.staticConfig or targets.ingress"));
    }
    String address = spec.text("prober", "url");
    if (!isHostWithOptionalPort(address) && !Placeholders.areIn(address + spec.text("prober"))) {
      objections.add(
          rejection(
              spec.originAt("prober", "url"),
              "prober.url is not a host with an optional port number",
              "write HOST:PORT, and use prober.scheme and prober.path for the rest"));
    }
  }

  private static boolean isHostWithOptionalPort(String address) {
    Matcher parts = HOST_AND_PORT.matcher(address);
    if (!parts.matches()) {
      return false;
    }
    String port = parts.group("port");
    return port == null || (Integer.parseInt(port) > 0 && Integer.parseInt(port) <= MAX_PORT);
  }

  private void checkDns(ConfigFile discovery) {
    if (discovery.text("type").matches("A|AAAA|MX|NS")
        && !discovery.has("port")
        && !discovery.hasTemplatedKeys()) {
      objections.add(rejection(discovery.origin(), "only SRV records need no port", "add port"));
    }
  }

  private void checkFileAccess(ConfigFile endpoint, OperatorSelection selection) {
    boolean readsFile =
        !endpoint.text("bearerTokenFile").isEmpty()
            || Stream.of("caFile", "certFile", "keyFile")
                .anyMatch(key -> !endpoint.text("tlsConfig", key).isEmpty());
    if (readsFile && selection.spec().isTrue("arbitraryFSAccessThroughSMs", "deny")) {
      objections.add(
          rejection(
              endpoint.origin(),
              "it reads a file, which the server's arbitraryFSAccessThroughSMs denies",
              "take the credentials from a Secret"));
    }
  }

  private Objection rejection(Origin place, String reason, String fix) {
    return Objection.Kind.REFUSED.at(
        place, "the %s is rejected: %s".formatted(monitor, reason), fix);
  }
}
