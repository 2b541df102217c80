package dev.skew.audit;

import dev.skew.audit.change.Baseline;
import dev.skew.audit.change.Regressions;
import dev.skew.audit.change.Revision;
import dev.skew.audit.check.comment.Silences;
import dev.skew.audit.finding.AuditFinding;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Audits a revision, and compares its findings and answers with those of an earlier one. */
public final class ChangeAudit {

  private ChangeAudit() {}

  /**
   * Runs both audits. Unlike the current files, the earlier ones may have nothing to audit.
   *
   * @param ref the branch, tag or commit that the user named
   * @throws NothingToAuditException if neither revision has anything to audit
   */
  public static Audit run(String ref, String commit, Revision before, Revision now) {
    Auditor.Examination earlier = Auditor.examine(before);
    Auditor.Examination current = Auditor.examine(now);
    Audit audit = current.audit();
    if (AuditJob.isEmpty(audit, current.answers().wiring())
        && AuditJob.isEmpty(earlier.audit(), earlier.answers().wiring())) {
      throw new NothingToAuditException();
    }
    Regressions regressions =
        new Regressions(
            earlier.answers(), current.answers(), each -> Auditor.examine(each).answers());
    Baseline.Commit base = new Baseline.Commit(ref, commit, regressions.coverage());
    UnaryOperator<AuditFinding> renaming = regressions.renaming();
    BinaryOperator<List<AuditFinding>> onlyNew =
        (known, all) ->
            all.stream().filter(baseline(base, known, before, all, now)::isNew).toList();
    List<AuditFinding> known = earlier.audit().findings().stream().map(renaming).toList();
    Regressions.Result result =
        regressions.addTo(
            audit.findings(),
            onlyNew.apply(known, audit.findings()),
            onlyNew.apply(
                silencedIn(earlier.audit()).stream().map(renaming).toList(), silencedIn(audit)));
    return audit.since(result, baseline(base, known, before, result.findings(), now));
  }

  private static Baseline baseline(
      Baseline.Commit base,
      List<AuditFinding> known,
      Revision before,
      List<AuditFinding> all,
      Revision now) {
    return new Baseline(
        base, new Baseline.State(known, before.tree()), new Baseline.State(all, now.tree()));
  }

  private static List<AuditFinding> silencedIn(Audit audit) {
    return audit.silenced().stream().map(Silences.Silenced::finding).toList();
  }
}
