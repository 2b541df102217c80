package dev.skew.audit.check.loading;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.operator.Operator;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the PrometheusRules that are meant for a plain Prometheus, which cannot read them. */
final class MissingOperator {
  static final Fact ASSUMPTION =
      Origin.ASSUMED.says(
          "a cluster in which you run a plain Prometheus has no operator outside these files");

  /** The programs and platforms that read such resources. */
  private static final Pattern READER =
      Pattern.compile(
          "prometheus-operator|kube-prometheus|victoria-?metrics|rancher-monitoring|openshift|mimir|ThanosRuler");

  private final Wiring wiring;
  private final List<Manifest> plainServers;
  private final Set<String> namesInFiles = new TreeSet<>();

  MissingOperator(Wiring wiring) {
    this.wiring = wiring;
    List<Manifest> workloads =
        wiring.containers().stream()
            .filter(each -> each.program().equals("prometheus"))
            .flatMap(each -> each.workload().stream())
            .toList();
    this.plainServers =
        workloads.isEmpty() || hasTraceOfOperator(wiring.repository()) ? List.of() : workloads;
    wiring.units().stream()
        .filter(each -> each.form() == RuleUnit.Form.FILE)
        .flatMap(each -> each.allRules().stream())
        .forEach(rule -> namesInFiles.add(rule.name()));
  }

  /** A resource that repeats the rules of plain files is an alternative for other clusters. */
  Optional<AuditFinding> check(RuleUnit unit) {
    return unit.resource()
        .filter(each -> each.kind().equals("PrometheusRule"))
        .filter(each -> !unit.allRules().stream().map(Rule::name).allMatch(namesInFiles::contains))
        .flatMap(rules -> plainServers.stream().filter(each -> isKeptWith(rules, each)).findFirst())
        .map(
            server ->
                LoadingChecks.NOT_LOADED
                    .warning(
                        unit.file().origin(),
                        "no operator reads this PrometheusRule",
                        "move the groups into a file that rule_files lists, or run Prometheus with the operator")
                    .because(server.file().origin().says("runs a plain Prometheus"))
                    .because(ASSUMPTION)
                    .breaking(unit.part()));
  }

  private boolean isKeptWith(Manifest rules, Manifest server) {
    String file = rules.file().origin().source();
    String deployment = server.file().origin().source();
    Optional<String> namespace = wiring.overlays().namespaceOf(server);
    return file.startsWith(FileNames.directory(deployment))
        || (namespace.isPresent()
            && namespace.equals(wiring.overlays().namespaceOf(rules))
            && wiring.repository().isNear(file, deployment));
  }

  /** The chart of the operator selects resources by the label {@code release}. */
  private static boolean hasTraceOfOperator(Repository repository) {
    return !repository.ofKind("Prometheus", "Alertmanager", "VMAlert").isEmpty()
        || Operator.otherServer(repository).isPresent()
        || repository.ofKind("PrometheusRule").stream()
            .anyMatch(each -> each.file().has("metadata", "labels", "release"))
        || repository.mentions(READER);
  }
}
