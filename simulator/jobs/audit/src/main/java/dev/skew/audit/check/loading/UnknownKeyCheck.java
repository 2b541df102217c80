package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Objection;
import java.util.List;

/** Reports the keys that a program or Skew does not know. */
record UnknownKeyCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return inspection.wiring().objections().stream()
        .filter(each -> each.kind() != Objection.Kind.REFUSED)
        .map(info::report)
        .toList();
  }

  @Override
  public boolean failsWithoutAlerts() {
    return true;
  }

  @Override
  public Doubt doubt() {
    return Doubt.UNINTERPRETED_KEY;
  }
}
