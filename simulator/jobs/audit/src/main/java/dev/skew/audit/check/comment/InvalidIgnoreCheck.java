package dev.skew.audit.check.comment;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import java.util.List;
import java.util.stream.Stream;

/** Reports the comments that silence nothing. */
public record InvalidIgnoreCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Repository repository = inspection.wiring().repository();
    Stream<String> files =
        Stream.concat(
                repository.documents().stream(),
                repository.manifests().stream().map(Manifest::file))
            .map(each -> each.origin().source());
    return new Silences(repository)
        .invalidIn(files).stream()
            .map(
                place ->
                    info.note(
                        place,
                        "this comment silences nothing without a check and a reason",
                        "write # skew ignore CHECK: REASON"))
            .toList();
  }
}
