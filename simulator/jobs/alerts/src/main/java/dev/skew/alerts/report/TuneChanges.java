package dev.skew.alerts.report;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultResult.Outcome;
import dev.skew.map.coverage.MapChange;
import dev.skew.map.report.MapText;
import dev.skew.map.report.PreviewText;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an edit has changed in the audit, the coverage map and the verdicts of a tuning. */
public record TuneChanges(TuneReport before, TuneReport after) {

  private static final Limit FAULTS = new Limit(12);

  /** Identifies a finding, although an edit may have moved it to another line. */
  private record Defect(String check, String file, String message) {
    static Defect of(AuditFinding finding) {
      return new Defect(finding.check(), finding.place().source(), finding.message());
    }
  }

  /** The changes, followed by the first sentence about the map as it is now. */
  public Section section() {
    List<String> changes = changes();
    return Section.of(
        changes.isEmpty() ? "No result has changed" : "What has changed",
        Items.of(changes),
        Paragraph.of(MapText.summary(mapOf(after)).get(0)),
        Paragraph.onlyIf(after.isPartial(), "This map is partial."),
        Paragraph.onlyIf(!after.isMet(), "The requirements are not met."));
  }

  List<String> changes() {
    return Stream.of(findings(), faults(), verdicts(), requirements())
        .flatMap(each -> each)
        .toList();
  }

  private Stream<String> findings() {
    return Stream.concat(
        onlyIn(after, before).map(each -> "New at %s: %s".formatted(each.place(), each.message())),
        onlyIn(before, after)
            .map(each -> "Gone from %s: %s".formatted(each.place().source(), each.message())));
  }

  private static Stream<AuditFinding> onlyIn(TuneReport report, TuneReport other) {
    Set<Defect> known = findingsOf(other).map(Defect::of).collect(Collectors.toSet());
    return findingsOf(report).filter(each -> !known.contains(Defect.of(each)));
  }

  private static Stream<AuditFinding> findingsOf(TuneReport report) {
    return report.wiring().stream().flatMap(each -> each.findings().stream());
  }

  /** Gaps come first. A fault that no rule aims at any longer is no longer planned. */
  private Stream<String> faults() {
    CoverageMap old = mapOf(before);
    CoverageMap now = mapOf(after);
    Set<String> withOtherPages =
        MapChange.between(old, now).stream()
            .map(each -> each.after().name())
            .collect(Collectors.toSet());
    Stream<String> changed =
        now.results().stream()
            .filter(each -> withOtherPages.contains(each.name()) || hasOtherOutcome(each, old))
            .sorted(Comparator.comparing(FaultResult::outcome))
            .map(each -> describe(each, old.result(each.name())));
    Stream<String> dropped =
        old.results(Outcome.GAP).stream()
            .filter(each -> now.result(each.name()).isEmpty())
            .map(
                each ->
                    "%s: no longer planned; it was a gap [%s]"
                        .formatted(each.fault().headline(), each.name()));

    List<String> all = Stream.concat(changed, dropped).toList();
    return FAULTS.shown(all, hidden -> "And " + Sentences.count(hidden, "more fault")).stream();
  }

  /** A newly planned fault is worth a line only if it may be a gap, which a map's changes show. */
  private static boolean hasOtherOutcome(FaultResult result, CoverageMap old) {
    return old.result(result.name()).filter(each -> each.outcome() != result.outcome()).isPresent();
  }

  private static String describe(FaultResult now, Optional<FaultResult> old) {
    return "%s: %s. Before: %s [%s]"
        .formatted(
            now.fault().headline(),
            PreviewText.effect(now),
            old.map(PreviewText::effect).orElse("not planned"),
            now.name());
  }

  private Stream<String> verdicts() {
    return differences(verdictsOf(before), verdictsOf(after), "removed");
  }

  private static Map<String, String> verdictsOf(TuneReport report) {
    Map<String, String> verdicts = new LinkedHashMap<>();
    if (!report.isPartial()) {
      report
          .tuning()
          .rules()
          .forEach(each -> verdicts.put("Alert " + each.name(), each.verdict().kind().text()));
    }
    return verdicts;
  }

  private Stream<String> requirements() {
    return differences(statusesOf(before), statusesOf(after), "no longer applies");
  }

  private static Map<String, String> statusesOf(TuneReport report) {
    Map<String, String> statuses = new LinkedHashMap<>();
    report
        .gateResults()
        .forEach(
            each ->
                statuses.put("Requirement " + each.subject(), each.isMet() ? "met" : "not met"));
    return statuses;
  }

  /** One line for each subject that has another text. */
  private Stream<String> differences(
      Map<String, String> old, Map<String, String> now, String ifAbsent) {
    Stream<String> gone = after.isPartial() ? Stream.empty() : old.keySet().stream();
    return Stream.concat(now.keySet().stream(), gone)
        .distinct()
        .filter(subject -> !Objects.equals(old.get(subject), now.get(subject)))
        .map(
            subject ->
                "%s: %s%s"
                    .formatted(
                        subject,
                        now.getOrDefault(subject, ifAbsent),
                        old.containsKey(subject) ? ". Before: " + old.get(subject) : ""));
  }

  private static CoverageMap mapOf(TuneReport report) {
    return report.tuning().map().orElseThrow();
  }
}
