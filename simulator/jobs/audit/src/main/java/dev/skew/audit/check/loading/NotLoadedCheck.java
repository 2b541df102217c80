package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.PlacedUnit;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.AnsibleRoles;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports the rules that reach no server. */
record NotLoadedCheck(CheckInfo info) implements Check {
  private static final RemoteRuler.Omission UNSELECTED =
      new RemoteRuler.Omission(
          "no Prometheus selects this PrometheusRule",
          "give it the labels and the namespace that Prometheus selects, or widen the selector");
  private static final RemoteRuler.Omission UNLISTED =
      new RemoteRuler.Omission(
          "no Prometheus loads this file",
          "list the file in rule_files and mount it at that path, or delete it");

  private static final RemoteRuler.Omission UNCOPIED =
      new RemoteRuler.Omission(
          "the Ansible role does not copy this file",
          "make " + AnsibleRoles.RULE_FILES + " match the file, or delete it");
  private static final Fact IS_NOT_APPLIED =
      Origin.ASSUMED.says("nobody applies by hand the rules that a kustomization omits");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings =
        new ArrayList<>(new RulesOutsideProduction(inspection, info).findings());
    MissingOperator operator = new MissingOperator(inspection.wiring());
    for (PlacedUnit placed : inspection.units()) {
      RuleUnit unit = placed.unit();
      if (placed.isLeftOut() && !unit.allRules().isEmpty()) {
        findings.add(leftOut(placed, inspection.wiring()));
      } else if (inspection.live().isEmpty()) {
        operator.check(unit).ifPresent(findings::add);
        unit.resource()
            .flatMap(resource -> NotDeployedCheck.omission(resource, info, inspection))
            .ifPresent(
                finding -> findings.add(finding.breaking(unit.part()).because(IS_NOT_APPLIED)));
      }
    }
    return findings;
  }

  @Override
  public boolean decides(AuditFinding finding) {
    return Check.super.decides(finding)
        || finding.evidence().contains(IS_NOT_APPLIED)
        || finding.evidence().contains(MissingOperator.ASSUMPTION);
  }

  private AuditFinding leftOut(PlacedUnit placed, Wiring wiring) {
    Level level = placed.isLoaded().isPossible() ? Level.NOTE : Level.ERROR;
    Optional<OperatorSelection> stopped =
        placed.unit().resource().flatMap(each -> stoppedServerOf(each, wiring));
    if (stopped.isPresent()) {
      return info.at(
              stopped.get().spec().originAt("replicas"),
              level,
              "the %s has no replicas, so nothing evaluates its rules"
                  .formatted(stopped.get().manifest()),
              "set replicas to 1 or more")
          .breaking(placed.unit().part());
    }
    RemoteRuler.Omission omission =
        wiring.omissionOf(placed.unit()).orElseGet(() -> usualOmission(placed.unit(), wiring));
    return info.at(placed.unit().file().origin(), level, omission.message(), omission.fix())
        .breaking(placed.unit().part())
        .because(placed.isLoaded().evidence());
  }

  /** A server that would load a resource if it had replicas. */
  private static Optional<OperatorSelection> stoppedServerOf(Manifest resource, Wiring wiring) {
    return wiring.servers().stream()
        .map(PrometheusServer::rules)
        .filter(OperatorSelection.class::isInstance)
        .map(OperatorSelection.class::cast)
        .filter(each -> !each.isStarted().isPossible() && each.selects(resource).isPossible())
        .findFirst();
  }

  private static RemoteRuler.Omission usualOmission(RuleUnit unit, Wiring wiring) {
    if (unit.form() == RuleUnit.Form.RESOURCE) {
      return UNSELECTED;
    }
    boolean isForRole =
        wiring.servers().stream()
            .anyMatch(
                each ->
                    each.rules() instanceof RulePatterns patterns
                        && patterns.copiesFromDirectoryOf(unit.file().id()));
    return isForRole ? UNCOPIED : UNLISTED;
  }
}
