package dev.skew.audit;

import dev.skew.audit.check.Check;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A finding of a check, which collects the alerts that depend on the parts that it breaks. */
final class Impact {
  private final Check check;
  private final AuditFinding finding;
  private final Set<AlertName> harmed = new LinkedHashSet<>();

  /** The alerts that have another way, such as in another environment. */
  private final Set<AlertName> spared = new LinkedHashSet<>();

  Impact(Check check, AuditFinding finding) {
    this.check = check;
    this.finding = finding;
    harmed.addAll(finding.alerts());
  }

  List<Part> brokenAt(Stage stage) {
    return check.info().stages().contains(stage) ? finding.broken() : List.of();
  }

  boolean isDefect() {
    return finding.level() != Level.NOTE;
  }

  /** Whether a part that it breaks still works. */
  Conclusion survival() {
    Fact fact = finding.asFact();
    return check.decides(finding)
        ? Conclusion.no(fact).because(finding.evidence().stream().filter(Fact::isAssumed).toList())
        : Conclusion.unknown(check.doubt(), fact);
  }

  /** The answers for the alerts that it stops although they have no trace. */
  List<AlertPath> untracedPaths() {
    if (!check.namesUntracedAlerts() || !check.decides(finding)) {
      return List.of();
    }
    Conclusion unread = Conclusion.unknown(Doubt.UNREAD_FILE);
    return finding.alerts().stream()
        .map(alert -> new AlertPath(alert, survival(), unread, unread, unread, List.of()))
        .toList();
  }

  void add(AlertName alert, boolean hasOtherWay) {
    (hasOtherWay ? spared : harmed).add(alert);
  }

  /** The finding with its alerts, and as a note if it harms none. */
  AuditFinding weighed() {
    if (!harmed.isEmpty()) {
      return finding.affecting(List.copyOf(harmed));
    }
    if (check.harmsUnreadAlerts(finding)) {
      return finding.because(Origin.ASSUMED.says("the team relies on the default alerts"));
    }
    boolean isRefusal = check.failsWithoutAlerts() && finding.level() == Level.ERROR;
    return (isRefusal ? finding : finding.asNote()).affecting(List.copyOf(spared));
  }
}
