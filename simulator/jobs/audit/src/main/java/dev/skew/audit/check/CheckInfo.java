package dev.skew.audit.check;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import java.util.List;

/**
 * Describes a check for reports and the reference, and creates its findings.
 *
 * @param name the name, in kebab-case; users silence findings by it
 * @param stages the stages that its findings can break. A check without any reports only notes.
 * @param help what it finds, in Markdown
 * @param page explains the check; a path in the distribution
 */
public record CheckInfo(String name, List<Stage> stages, String help, String page) {

  /** A check that the reference of the audit explains. */
  public static CheckInfo of(String name, List<Stage> stages, String help) {
    return new CheckInfo(name, stages, help, "docs/checks/wiring.md#" + name);
  }

  public AuditFinding at(Origin place, Level level, String message, String fix) {
    if (stages.isEmpty() && level != Level.NOTE) {
      throw new IllegalArgumentException(name + " breaks no stage, so it can only report notes");
    }
    return new AuditFinding(
        name, level, place, message, List.of(), List.of(), List.of(), fix, page);
  }

  public AuditFinding error(Origin place, String message, String fix) {
    return at(place, Level.ERROR, message, fix);
  }

  public AuditFinding warning(Origin place, String message, String fix) {
    return at(place, Level.WARNING, message, fix);
  }

  public AuditFinding note(Origin place, String message, String fix) {
    return at(place, Level.NOTE, message, fix);
  }

  /** The finding for an objection, at the level of its kind. */
  public AuditFinding report(Objection objection) {
    Level level =
        switch (objection.kind()) {
          case REFUSED, REFUSED_KEY -> Level.ERROR;
          case IGNORED_KEY -> Level.WARNING;
          case UNINTERPRETED_KEY -> Level.NOTE;
        };
    return at(objection.place(), level, objection.message(), objection.fix())
        .breaking(objection.parts())
        .unless(objection.unless());
  }
}
