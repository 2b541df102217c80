package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.template.TemplateLanguage;
import dev.skew.observe.alert.SkippedRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Names the files and rules that were left out, without blaming them. */
record NotReadCheck(CheckInfo info) implements Check {
  private record RuleInFile(String file, String name) {}

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings = new ArrayList<>();
    Repository repository = inspection.wiring().repository();
    List<UnreadFile> opaque = new ArrayList<>();
    Map<String, List<UnreadFile>> byChart = new TreeMap<>();
    for (UnreadFile file : inspection.wiring().unread()) {
      if (file.cause() == UnreadFile.Cause.INVALID || !concernsMonitoring(file)) {
        continue;
      }
      String name = file.origin().source();
      Optional<String> chart = FileNames.chartOf(name).filter(repository::exists);
      String text = String.join("\n", repository.linesOf(name));
      if (file.cause() == UnreadFile.Cause.UNREADABLE && isOutputOfHelm(name)) {
        findings.add(
            info.note(
                file.origin(),
                "this Helm chart was not rendered: " + file.detail(),
                "if it concerns monitoring, audit it with the values that it needs"));
      } else if (file.cause() == UnreadFile.Cause.UNREADABLE || text.contains("ENC[")) {
        opaque.add(file);
      } else if (chart.isPresent()) {
        byChart.computeIfAbsent(chart.get(), key -> new ArrayList<>()).add(file);
      } else {
        findings.add(
            info.note(
                file.origin(),
                "this file was not audited: " + file.detail(),
                adviceFor(file, text) + ", and audit the result"));
      }
    }
    if (!opaque.isEmpty()) {
      findings.add(opaqueFiles(opaque));
    }
    byChart
        .values()
        .forEach(templates -> findings.add(unrenderedChart(templates, inspection.wiring())));
    Set<RuleInFile> broken = brokenRules(inspection.wiring());
    inspection.units().stream()
        .filter(each -> !InvalidFileCheck.isRefused(each))
        .forEach(each -> findings.addAll(unreadRules(each.unit(), broken)));
    return findings;
  }

  static boolean concernsMonitoring(UnreadFile file) {
    return file.cause() == UnreadFile.Cause.UNREADABLE
        || file.subjects().stream().anyMatch(each -> each != Subject.DEPLOYMENT);
  }

  private static boolean isOutputOfHelm(String name) {
    return FileNames.last(name).startsWith("Chart.yaml ");
  }

  private static String adviceFor(UnreadFile file, String text) {
    String name = file.origin().source();
    TemplateLanguage language = TemplateLanguage.of(name, text);
    boolean isEvident =
        language == TemplateLanguage.JINJA || !FileNames.rendered(name).equals(name);
    return isEvident ? language.advice() : "render it as your deployment does";
  }

  private AuditFinding opaqueFiles(List<UnreadFile> files) {
    UnreadFile first = files.get(0);
    return info.note(
        first.origin(),
        files.size() == 1
            ? "this file was not audited: " + first.detail()
            : "encrypted or unreadable files were not audited: " + namesOf(files),
        "pass a decrypted, readable copy of each file that concerns monitoring");
  }

  private AuditFinding unrenderedChart(List<UnreadFile> templates, Wiring wiring) {
    boolean isPartlyRead =
        wiring.units().stream()
            .anyMatch(
                unit -> templates.stream().anyMatch(each -> each.id().equals(unit.file().id())));
    return info.note(
        templates.get(0).origin(),
        "the templates of this Helm chart were %s: %s"
            .formatted(
                isPartlyRead ? "audited only as far as its values determine them" : "not audited",
                namesOf(templates)),
        "add --render, or audit the output of helm template");
  }

  private static String namesOf(List<UnreadFile> files) {
    return Listing.of(
        files.stream().map(each -> FileNames.lastTwo(each.origin().source())).toList(), 3);
  }

  /** The rules that Grafana cannot evaluate either, which another check reports. */
  private static Set<RuleInFile> brokenRules(Wiring wiring) {
    return wiring.grafanas().stream()
        .flatMap(each -> each.defects().stream())
        .filter(defect -> defect.isReal().answer() == Answer.YES)
        .flatMap(
            defect ->
                defect.rule().map(name -> new RuleInFile(defect.place().source(), name)).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<AuditFinding> unreadRules(RuleUnit unit, Set<RuleInFile> broken) {
    List<AuditFinding> findings = new ArrayList<>();
    Origin file = unit.file().origin();
    for (SkippedRule rule : unit.rules().skipped()) {
      if (broken.contains(new RuleInFile(file.source(), rule.name()))) {
        continue;
      }
      findings.add(
          info.note(
                  file,
                  "some rules were not audited: " + rule.reason(),
                  "fill in any placeholders, or check them with the tools of their own ruler")
              .affecting(List.of(new AlertName(rule.name(), file))));
    }
    List<Fact> problems = InvalidFileCheck.firstProblems(unit);
    if (!problems.isEmpty()) {
      findings.add(
          info.note(
                  problems.get(0).origin(),
                  "some rules are not valid for Prometheus as they stand, and may be missing from the audit",
                  "fill in any placeholders and audit the result, or correct the rules")
              .because(problems));
    }
    return findings;
  }
}
