package dev.skew.audit.check.comment;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the comments that silence nothing.
 *
 * @param checks gives all checks, including this one
 */
public record InvalidIgnoreCheck(CheckInfo info, Supplier<List<CheckInfo>> checks)
    implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Repository repository = inspection.wiring().repository();
    Stream<String> files =
        Stream.concat(
                repository.documents().stream(),
                repository.manifests().stream().map(Manifest::file))
            .map(each -> each.origin().source());
    Silences silences = new Silences(repository);
    List<String> names = checks.get().stream().map(CheckInfo::name).toList();
    List<AuditFinding> findings = new ArrayList<>();
    for (Silences.Comment each : silences.in(files)) {
      if (!names.contains(each.check())) {
        findings.add(misspelled(each, names));
      }
    }
    for (Origin place : silences.incomplete()) {
      findings.add(
          info.note(
              place,
              "this comment silences nothing without a check and a reason",
              "write # skew ignore CHECK: REASON"));
    }
    return findings;
  }

  private AuditFinding misspelled(Silences.Comment comment, List<String> names) {
    return info.note(
        comment.reason().origin(),
        "this comment silences nothing, because no check is named " + comment.check(),
        names.stream()
            .filter(
                each ->
                    Spellings.isMisspelling(each, comment.check())
                        || Spellings.areNear(each, comment.check()))
            .findFirst()
            .map(each -> "write " + each)
            .orElse("use the name in parentheses after the finding"));
  }
}
