package dev.skew.audit.check.monitor;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.chart.DefaultRules;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.operator.Operator;
import dev.skew.monitoring.operator.Unselected;
import dev.skew.monitoring.repository.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the resources of an operator that reach no server. */
record NotSelectedCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Wiring wiring = inspection.wiring();
    Optional<Fact> doubt = Operator.otherScraper(wiring.repository());
    List<AuditFinding> findings = new ArrayList<>();
    wiring.unselectedRoutes().forEach(each -> findings.add(report(each).unless(doubt)));

    List<Selectable> monitors = Selectable.monitorsOf(wiring);
    monitors.stream()
        .filter(each -> !each.isSelected().isPossible())
        .forEach(each -> findings.add(report(each, wiring).unless(doubt)));
    List<Selectable> all =
        Stream.concat(Selectable.rulesOf(inspection).stream(), monitors.stream())
            .filter(each -> !each.resource().isGenerated())
            .toList();
    findings.addAll(new OddResources(wiring, info).among(all));
    return findings;
  }

  @Override
  public boolean harmsUnreadAlerts(AuditFinding finding) {
    return finding.evidence().stream()
        .anyMatch(each -> each.text().equals(DefaultRules.READ_MONITOR));
  }

  private AuditFinding report(Selectable monitor, Wiring wiring) {
    return report(
            new Unselected(monitor.resource(), monitor.isSelected().evidence(), monitor.parts()))
        .because(DefaultRules.reading(monitor.resource(), wiring.repository()).stream().toList());
  }

  private AuditFinding report(Unselected unselected) {
    Manifest resource = unselected.resource();
    return info.error(
            resource.file().origin(),
            "no server selects "
                + (resource.isGenerated() ? "a monitor of this Helm release" : "the " + resource),
            "give it the labels and the namespace that the server selects, or widen the selector")
        .breaking(unselected.broken())
        .because(unselected.evidence());
  }
}
