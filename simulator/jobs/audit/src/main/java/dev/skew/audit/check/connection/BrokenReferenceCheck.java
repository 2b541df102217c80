package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import java.util.List;
import java.util.stream.Stream;

/** Reports the files, Secrets and ConfigMaps that a program is given under a wrong name. */
record BrokenReferenceCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return Stream.of(
            new InstalledTargets(inspection.wiring()).findings(),
            new MountReferences(inspection.wiring()).findings(),
            new SecretReferences(inspection.wiring()).findings())
        .flatMap(each -> each)
        .toList();
  }
}
