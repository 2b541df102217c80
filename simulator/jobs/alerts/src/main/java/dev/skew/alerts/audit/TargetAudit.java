package dev.skew.alerts.audit;

import dev.skew.alerts.repository.Container;
import dev.skew.alerts.wiring.PrometheusServer;
import dev.skew.alerts.wiring.RulePatterns;
import dev.skew.alerts.wiring.Target;
import dev.skew.alerts.wiring.Wiring;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the addresses of the targets and Alertmanagers of a Prometheus that runs in Compose. */
record TargetAudit(Wiring wiring, PrometheusServer server) {

  List<AuditFinding> findings() {
    return Stream.concat(
            server.targets().stream().map(this::check),
            server.alerting().alertmanagers().stream().map(this::checkAlertmanager))
        .flatMap(Optional::stream)
        .toList();
  }

  /** False if every address of an Alertmanager has a finding. */
  boolean reachesAlertmanager() {
    List<Target> all = server.alerting().alertmanagers();
    return all.isEmpty() || all.stream().anyMatch(each -> checkAlertmanager(each).isEmpty());
  }

  Optional<AuditFinding> check(Target target) {
    return server
        .container()
        .flatMap(
            own ->
                target
                    .address()
                    .flatMap(
                        address -> new AddressCheck(wiring, own).check(address, target.origin())));
  }

  private Optional<AuditFinding> checkAlertmanager(Target target) {
    return check(target).or(() -> checkPathPrefix(target));
  }

  private Optional<AuditFinding> checkPathPrefix(Target target) {
    List<Container> services = wiring.hosts().of(target);
    boolean hasPrefix =
        !(server.rules() instanceof RulePatterns patterns)
            || patterns.config().items("alerting", "alertmanagers").stream()
                .anyMatch(each -> each.has("path_prefix"));
    if (hasPrefix
        || services.isEmpty()
        || services.stream().anyMatch(each -> routePrefix(each).isEmpty())) {
      return Optional.empty();
    }
    String prefix = routePrefix(services.get(0));
    return Optional.of(
        Check.WRONG_ADDRESS
            .at(
                target.origin(),
                Level.WARNING,
                "this Alertmanager serves its API under " + prefix,
                "set path_prefix: " + prefix)
            .because(
                services
                    .get(0)
                    .origin()
                    .says("takes that path from --web.route-prefix or --web.external-url")));
  }

  private static String routePrefix(Container alertmanager) {
    return alertmanager
        .option("--web.route-prefix")
        .or(
            () ->
                alertmanager
                    .option("--web.external-url")
                    .map(url -> url.replaceFirst("^\\w+://[^/]*", "")))
        .filter(path -> path.matches("/[\\w/-]+"))
        .orElse("");
  }
}
