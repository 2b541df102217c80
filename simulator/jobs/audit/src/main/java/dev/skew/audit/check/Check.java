package dev.skew.audit.check;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Doubt;
import java.util.List;

/** Finds one kind of defect. It keeps no state, and does not see the findings of other checks. */
public interface Check {
  CheckInfo info();

  /** An error or a warning that affects no alert becomes a note. */
  List<AuditFinding> run(Inspection inspection);

  /** Whether its errors stay errors even then, because a real program refuses the file. */
  default boolean failsWithoutAlerts() {
    return false;
  }

  /** Whether a finding harms alerts that no file has, such as the default alerts of a chart. */
  default boolean harmsUnreadAlerts(AuditFinding finding) {
    return false;
  }

  /** Why an alert is unknown if a finding that is no error breaks one of its parts. */
  default Doubt doubt() {
    return Doubt.SUSPECTED_DEFECT;
  }

  /** Whether a finding settles that the parts it breaks do not work. */
  default boolean decides(AuditFinding finding) {
    return finding.level() == Level.ERROR;
  }

  /** Whether the alerts that its findings name are rules that cannot be evaluated or traced. */
  default boolean namesUntracedAlerts() {
    return false;
  }
}
