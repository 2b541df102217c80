package dev.skew.audit.check.loading;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Environment;
import dev.skew.audit.trace.PlacedUnit;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the shared rules that only the servers for development, testing or staging load. */
record RulesOutsideProduction(Inspection inspection, CheckInfo check) {

  List<AuditFinding> findings() {
    List<PrometheusServer> production = serversOf(Environment.Kind.PRODUCTION);
    if (production.isEmpty()) {
      return List.of();
    }
    List<PrometheusServer> rehearsals = serversOf(Environment.Kind.REHEARSAL);
    Predicate<PlacedUnit> isRehearsedOnly =
        placed ->
            placed.loaders().stream()
                .allMatch(loader -> rehearsals.stream().anyMatch(loader::isBy));
    Set<String> loadedElsewhere =
        inspection.units().stream()
            .filter(isRehearsedOnly.negate())
            .flatMap(each -> each.alertNames().stream())
            .map(AlertName::name)
            .collect(Collectors.toSet());
    return inspection.units().stream()
        .filter(each -> !each.loaders().isEmpty() && isRehearsedOnly.test(each))
        .filter(
            each ->
                each.alertNames().stream()
                    .noneMatch(alert -> loadedElsewhere.contains(alert.name())))
        .flatMap(each -> report(each, production).stream())
        .toList();
  }

  private List<PrometheusServer> serversOf(Environment.Kind kind) {
    List<PrometheusServer> servers = inspection.servers();
    List<Environment> environments = Environment.ofServers(servers);
    return IntStream.range(0, servers.size())
        .filter(i -> environments.get(i).kind() == kind)
        .mapToObj(servers::get)
        .toList();
  }

  private Optional<AuditFinding> report(PlacedUnit placed, List<PrometheusServer> production) {
    Origin file = placed.unit().file().origin();
    List<Conclusion> answers =
        production.stream().flatMap(each -> each.rules().loads(placed.unit()).stream()).toList();
    if (answers.isEmpty()
        || placed.alertNames().isEmpty()
        || answers.stream().anyMatch(Conclusion::isPossible)
        || Environment.isForRehearsal(file, production.get(0).origin())) {
      return Optional.empty();
    }
    return Optional.of(
        check
            .warning(
                file,
                "no server of production loads these rules",
                "load them there too, or move them to the directory of the environment that they are for")
            .affecting(placed.alertNames())
            .because(placed.loaders().get(0).server().origin().says("loads them"))
            .because(Conclusion.any(answers).evidence()));
  }
}
