package dev.skew.audit;

import dev.skew.audit.change.Baseline;
import dev.skew.audit.change.Regressions;
import dev.skew.audit.check.Check;
import dev.skew.audit.check.comment.Silences;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of an audit.
 *
 * @param alerts each alerting rule once, in the order of the files
 * @param findings the weightiest first
 * @param servers the Prometheus configurations and servers that were read
 * @param routings the routing trees that were read
 * @param skipped the tests and examples that were left out
 * @param baseline the comparison with an earlier commit, if one was requested
 */
public record Audit(
    List<AlertPath> alerts,
    List<AuditFinding> findings,
    List<Silences.Silenced> silenced,
    List<Origin> servers,
    List<Origin> routings,
    List<String> skipped,
    Optional<Baseline> baseline) {

  Audit since(Regressions.Result result, Baseline earlier) {
    List<Silences.Silenced> all =
        Stream.concat(silenced.stream(), result.accepted().stream()).toList();
    return new Audit(
        alerts, result.findings(), all, servers, routings, skipped, Optional.of(earlier));
  }

  /** Without a baseline, every finding is new. */
  public List<AuditFinding> newFindings() {
    return findings.stream().filter(this::isNew).toList();
  }

  public List<AuditFinding> knownFindings() {
    return findings.stream().filter(each -> !isNew(each)).toList();
  }

  /** The errors and warnings that fail the command. */
  public List<AuditFinding> newDefects() {
    return defects().stream().filter(this::isNew).toList();
  }

  /** A finding that stands at the first of its alerts is shown at the first that a change adds. */
  public AuditFinding asShown(AuditFinding finding) {
    boolean isAtAlert =
        finding.alerts().stream().anyMatch(each -> each.origin().equals(finding.place()));
    if (!isAtAlert) {
      return finding;
    }
    return baseline
        .flatMap(each -> each.newAlertsOf(finding).stream().findFirst())
        .map(alert -> finding.at(alert.origin()))
        .orElse(finding);
  }

  private boolean isNew(AuditFinding finding) {
    return baseline.map(each -> each.isNew(finding)).orElse(true);
  }

  /** The alerts of a finding that cannot fire, at a stage that the finding breaks. */
  public List<AlertName> unableToFireBy(AuditFinding finding) {
    List<Stage> stages =
        Checks.ALL.stream()
            .map(Check::info)
            .filter(each -> each.name().equals(finding.check()) && !finding.broken().isEmpty())
            .flatMap(each -> each.stages().stream())
            .toList();
    return alerts.stream()
        .filter(each -> each.cannotFireAt(stages))
        .map(AlertPath::alert)
        .filter(finding.alerts()::contains)
        .toList();
  }

  public long countWired(Answer answer) {
    return alerts.stream().filter(each -> each.isWired() == answer).count();
  }

  public List<Unknown> unknowns() {
    return Unknown.among(alerts);
  }

  public List<Assumption> assumptions() {
    return Assumption.among(alerts);
  }

  /** The errors and warnings. */
  public List<AuditFinding> defects() {
    return findings.stream().filter(each -> each.level() != Level.NOTE).toList();
  }
}
