package dev.skew.audit.format;

import dev.skew.audit.Audit;
import dev.skew.audit.Unknown;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.judge.ValidationStep;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Opening;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The wording that all formats of an audit share. */
public final class AuditText {
  private static final int MAX_ALERTS = 8;
  private static final int MAX_EVIDENCE = 6;

  private AuditText() {}

  static Opening opening(Audit audit) {
    Opening opening = new Opening();
    counts(audit).forEach(opening::result);
    inputs(audit).forEach(opening::result);
    audit.newDefects().forEach(each -> opening.fix(action(audit.asShown(each))));
    if (audit.alerts().isEmpty()) {
      opening.step(
          "Name the directory or the Prometheus server that has your rules:",
          "skew audit PATH_OR_URL");
      return opening;
    }
    if (audit.newDefects().isEmpty()) {
      opening.step(withoutDefects(audit));
    }
    audit.unknowns().stream()
        .filter(each -> each.doubt() != Doubt.SUSPECTED_DEFECT)
        .findFirst()
        .ifPresent(
            each ->
                opening.step(
                    "To settle %s, %s."
                        .formatted(
                            Sentences.count(each.alerts().size(), "unknown alert"),
                            each.doubt().remedy())));
    ValidationStep.HISTORY.addTo(opening);
    return opening;
  }

  private static String withoutDefects(Audit audit) {
    if (audit.baseline().isPresent()) {
      return ChangeText.withoutDefects(audit, audit.baseline().get().commit().coverage());
    }
    if (!audit.silenced().isEmpty()) {
      return "Check that the silenced findings are still intended; --verbose lists them.";
    }
    long silent = audit.countWired(Answer.NO);
    if (silent > 0) {
      return "%s cannot notify, which seems intended and so does not fail the audit. Check that in the notes below."
          .formatted(Sentences.count(silent, "alert"));
    }
    return audit.findings().isEmpty()
        ? "Nothing to fix in what was read."
        : "No defect is proven. Read the notes below.";
  }

  /** A finding as an item of what to do. */
  public static String action(AuditFinding finding) {
    String subject =
        finding.place().isInFile() || finding.alerts().isEmpty()
            ? finding.place().toString()
            : Listing.of(finding.alerts(), 3) + " at " + finding.place();
    return "Fix %s (%s): %s".formatted(subject, finding.check(), finding.fix());
  }

  /** Starts with the alerts that a known defect has gained. */
  static List<String> details(AuditFinding finding, Audit audit) {
    List<String> details = new ArrayList<>(details(finding));
    audit
        .baseline()
        .map(each -> each.newAlertsOf(finding))
        .filter(gained -> !gained.isEmpty() && gained.size() < finding.alerts().size())
        .ifPresent(gained -> details.add(0, "new for: " + Listing.of(gained, MAX_ALERTS)));
    return details;
  }

  private static List<String> details(AuditFinding finding) {
    return details(finding.alerts(), finding.evidence(), "fix: " + finding.fix());
  }

  static List<String> details(Unknown unknown) {
    return details(
        unknown.alerts(), unknown.evidence(), "to settle it: " + unknown.doubt().remedy());
  }

  private static List<String> details(List<AlertName> alerts, List<Fact> evidence, String remedy) {
    List<String> details = new ArrayList<>();
    if (!alerts.isEmpty()) {
      details.add((alerts.size() == 1 ? "alert: " : "alerts: ") + Listing.of(alerts, MAX_ALERTS));
    }
    evidence.stream().limit(MAX_EVIDENCE).forEach(each -> details.add(each.toString()));
    if (evidence.size() > MAX_EVIDENCE) {
      details.add("and " + Sentences.count(evidence.size() - MAX_EVIDENCE, "further fact"));
    }
    details.add(remedy);
    return details;
  }

  static List<String> summary(Audit audit) {
    return Stream.concat(inputs(audit).stream(), counts(audit).stream()).toList();
  }

  private static List<String> inputs(Audit audit) {
    List<String> lines = new ArrayList<>();
    lines.add(
        audit.servers().isEmpty()
            ? "No Prometheus configuration was read, so what is loaded is unknown."
            : "Servers: " + sources(audit.servers()));
    lines.add(
        audit.routings().isEmpty()
            ? "No Alertmanager configuration was read, so the receivers are unknown."
            : "Routing: " + sources(audit.routings()));
    if (!audit.skipped().isEmpty()) {
      lines.add("Left out as tests or examples: " + Listing.of(audit.skipped(), 3));
    }
    return lines;
  }

  private static List<String> counts(Audit audit) {
    List<String> lines = new ArrayList<>();
    lines.add(
        audit.alerts().isEmpty()
            ? "No alerting rules were read."
            : "%s: %d wired to a receiver, %d unable to notify, %d unknown."
                .formatted(
                    Sentences.count(audit.alerts().size(), "alert"),
                    audit.countWired(Answer.YES),
                    audit.countWired(Answer.NO),
                    audit.countWired(Answer.UNKNOWN)));
    String counts = levels(audit.findings());
    lines.add(
        counts
            + (audit.silenced().isEmpty() ? "" : ", " + audit.silenced().size() + " silenced")
            + ".");
    audit
        .baseline()
        .ifPresent(
            each -> lines.addAll(ChangeText.counts(each.commit(), levels(audit.newFindings()))));
    return lines;
  }

  private static String levels(List<AuditFinding> findings) {
    return Stream.of(Level.values())
        .map(
            level ->
                Sentences.count(
                    findings.stream().filter(each -> each.level() == level).count(), level.label()))
        .collect(Collectors.joining(", "));
  }

  private static String sources(List<Origin> origins) {
    return Listing.of(origins.stream().map(Origin::source).distinct().toList(), 3);
  }
}
