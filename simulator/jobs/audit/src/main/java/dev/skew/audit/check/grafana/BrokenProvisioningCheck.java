package dev.skew.audit.check.grafana;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.grafana.Grafana;
import dev.skew.monitoring.grafana.ProvisioningDefect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports the settings with which Grafana cannot evaluate or deliver an alert. */
public record BrokenProvisioningCheck(CheckInfo info) implements Check {
  @Override
  public boolean namesUntracedAlerts() {
    return true;
  }

  @Override
  public Doubt doubt() {
    return Doubt.OUTSIDE_SETTINGS;
  }

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings = new ArrayList<>();
    for (Grafana grafana : inspection.wiring().grafanas()) {
      Map<AlertName, List<Part>> ways = new HashMap<>(); // never iterated
      inspection.traces().stream()
          .filter(trace -> trace.server().origin().equals(grafana.origin()))
          .forEach(
              trace ->
                  ways.computeIfAbsent(trace.alert(), key -> new ArrayList<>()).add(trace.part()));
      grafana.defects().forEach(defect -> findings.add(finding(defect, ways)));
    }
    return findings;
  }

  private AuditFinding finding(ProvisioningDefect defect, Map<AlertName, List<Part>> ways) {
    Level level = defect.isReal().answer() == Answer.YES ? Level.ERROR : Level.NOTE;
    AuditFinding finding =
        info.at(defect.place(), level, defect.message(), defect.fix())
            .because(defect.isReal().evidence());
    if (defect.rule().isEmpty()) {
      return finding.breaking(defect.parts());
    }
    AlertName alert = new AlertName(defect.rule().get(), defect.place());
    List<Part> broken = ways.get(alert);
    // A rule that has no translation to PromQL is not traced.
    return broken == null ? finding.affecting(List.of(alert)) : finding.breaking(broken);
  }
}
