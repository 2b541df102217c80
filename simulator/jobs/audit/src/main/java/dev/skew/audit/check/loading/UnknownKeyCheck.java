package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Objection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports the keys that a program or Skew does not know. */
record UnknownKeyCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings = new ArrayList<>();

    for (Objection each : inspection.wiring().objections()) {
      levelOf(each)
          .map(
              level ->
                  info.at(each.place(), level, each.message(), each.fix())
                      .breaking(each.parts())
                      .unless(each.unless()))
          .ifPresent(findings::add);
    }
    return findings;
  }

  @Override
  public boolean failsWithoutAlerts() {
    return true;
  }

  @Override
  public Doubt doubt() {
    return Doubt.UNINTERPRETED_KEY;
  }

  private static Optional<Level> levelOf(Objection objection) {
    return switch (objection.kind()) {
      case REFUSED -> Optional.empty();
      case REFUSED_KEY -> Optional.of(Level.ERROR);
      case IGNORED_KEY -> Optional.of(Level.WARNING);
      case UNINTERPRETED_KEY -> Optional.of(Level.NOTE);
    };
  }
}
