package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.rules.RuleUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the patterns that match no file. */
record MissingRuleFileCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings = new ArrayList<>();
    for (PrometheusServer server : inspection.servers()) {
      if (server.rules() instanceof RulePatterns patterns) {
        for (RulePatterns.Entry entry : patterns.entries()) {
          // A file with a fitting name has a finding of its own, or is mounted by an override.
          if (entry.isUnexplained()) {
            check(entry, patterns, inspection.wiring()).ifPresent(findings::add);
          }
        }
      }
    }
    return findings;
  }

  private Optional<AuditFinding> check(
      RulePatterns.Entry entry, RulePatterns patterns, Wiring wiring) {
    if (!entry.isKnown()) {
      return misspelling(entry, patterns, wiring);
    }
    if (matchesAnyFile(entry, patterns, wiring.repository())) {
      return Optional.empty();
    }
    return patterns
        .container()
        .map(
            container ->
                info.note(
                        entry.origin(),
                        entry.path() + " matches no file",
                        "mount the rules at this path, or correct the path")
                    .because(
                        container
                            .origin()
                            .says(
                                container.name()
                                    + " mounts "
                                    + Listing.of(
                                        container.mounts().stream().map(Mount::target).toList(),
                                        6))));
  }

  private static boolean matchesAnyFile(
      RulePatterns.Entry entry, RulePatterns patterns, Repository repository) {
    return Stream.of(
            repository.files().keySet().stream(),
            repository.documents().stream().map(ConfigFile::id),
            repository.unread().stream().map(UnreadFile::id),
            repository.skipped().stream())
        .flatMap(ids -> ids)
        .flatMap(id -> patterns.pathsOf(id).stream())
        .flatMap(path -> Stream.of(path, FileNames.rendered(path)))
        .anyMatch(entry.matchesPath());
  }

  /** Without a mount, a pattern is suspect only if it narrowly misses a file beside it. */
  private Optional<AuditFinding> misspelling(
      RulePatterns.Entry entry, RulePatterns patterns, Wiring wiring) {
    String wanted = FileNames.last(entry.path());
    if (wiring.containers().stream()
        .flatMap(each -> each.mounts().stream())
        .anyMatch(each -> FileNames.last(each.target()).equals(wanted))) {
      return Optional.empty();
    }
    List<RuleUnit> missed =
        wiring.units().stream()
            .filter(
                each -> each.form() == RuleUnit.Form.FILE && !patterns.fitsNameOf(each.file().id()))
            .filter(
                each ->
                    wiring
                        .repository()
                        .isNear(each.file().origin().source(), entry.origin().source()))
            .filter(each -> narrowlyMisses(entry, FileNames.last(each.file().id())))
            .filter(
                each ->
                    wiring.servers().stream()
                        .flatMap(server -> server.rules().loads(each).stream())
                        .noneMatch(isLoaded -> isLoaded.answer() == Answer.YES))
            .toList();
    return missed.stream()
        .findFirst()
        .map(
            first ->
                info.warning(
                        entry.origin(),
                        wanted + " does not match " + FileNames.last(first.file().id()),
                        "correct the pattern, or rename the file")
                    .breaking(missed.stream().map(RuleUnit::part).toList())
                    .unless(wiring.references().to(wanted)));
  }

  private static boolean narrowlyMisses(RulePatterns.Entry entry, String name) {
    return Spellings.isMisspelling(FileNames.last(entry.path()), name)
        || Stream.of(".yml", ".yaml")
            .map(ending -> name.replaceFirst("\\.ya?ml$", ending))
            .anyMatch(entry.matchesName());
  }
}
