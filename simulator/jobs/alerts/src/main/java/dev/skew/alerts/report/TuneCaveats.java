package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.kernel.text.Problem;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.plan.UntestedRule;
import dev.skew.map.report.MapSections;
import dev.skew.map.report.MapText;
import dev.skew.map.trial.Note;
import dev.skew.observe.lint.Finding;
import dev.skew.rehearse.adopt.ProfileProposal;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Code;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The sections of a tuning report on what was not sent or not tested, and its notes. */
record TuneCaveats(TuneReport report, TuneVerdicts verdicts) {
  private static final Limit LINES = new Limit(10);

  Section undelivered() {
    List<String> lines = byText(report.evaluated(), TuningFormat::undelivered);
    return Section.of("Notifications that were not sent", limited(lines)).counting(lines, "reason");
  }

  /** Adds to the verdicts: the rules that were tested in part, skipped or left out of the table. */
  Section untested() {
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    Map<String, List<String>> byPrefix = new TreeMap<>();
    for (UntestedRule each : unexplained()) {
      if (each.unknownMetric().isPresent()) {
        String prefix = each.unknownMetric().get().replaceFirst("([_:]).*", "$1*");
        byPrefix.computeIfAbsent(prefix, key -> new ArrayList<>()).add(each.rule());
      } else {
        byReason.computeIfAbsent(each.reason(), key -> new ArrayList<>()).add(each.rule());
      }
    }
    List<String> missing =
        byPrefix.entrySet().stream()
            .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
            .map(each -> "Missing %s metrics: %s".formatted(each.getKey(), names(each.getValue())))
            .toList();
    return Section.of("Rules not tested", limited(lines(byReason)))
        .then(limited(missing))
        .then(report.proposal().map(TuneCaveats::profile).orElseGet(this::otherEvidence));
  }

  /** The untested rules that the table of verdicts does not explain. */
  private List<UntestedRule> unexplained() {
    Set<String> judged =
        report.tuning().rules().stream()
            .filter(each -> each.verdict().kind().isProblem())
            .map(RuleTuning::name)
            .collect(Collectors.toSet());
    return report.untested().stream()
        .filter(
            each ->
                each.cause() == UntestedRule.Cause.PARTIAL
                    || each.cause() == UntestedRule.Cause.SKIPPED
                    || !(verdicts.listsAll() || judged.contains(each.rule())))
        .toList();
  }

  private static List<Block> profile(ProfileProposal proposal) {
    String gain =
        "the selectors of " + Sentences.count(proposal.testable(), "rule") + " would match";
    return proposal.builtIn().isPresent()
        ? List.of(Paragraph.of("With --profile " + proposal.builtIn().get() + ", " + gain + "."))
        : List.of(
            Paragraph.of("With this file as --profile, " + gain + ":"),
            Code.of("yaml", proposal.yaml()));
  }

  private List<Block> otherEvidence() {
    boolean hasNoEvidence = report.evaluated().isEmpty() && report.tuning().history().isEmpty();
    return List.of(
        Paragraph.onlyIf(
            hasNoEvidence && !report.untested().isEmpty(),
            "Use --profile to give simulated metrics your names, or --prometheus or --history to evaluate the rules on your own history."));
  }

  /** Lists the lint findings. Findings with a proven effect are among the changes to make. */
  Section lintFindings() {
    Set<Problem> proven =
        report.tuning().rules().stream()
            .flatMap(each -> each.facts().proof().stream())
            .map(Finding::problem)
            .collect(Collectors.toSet());
    List<Finding> others =
        report.findings().stream()
            .filter(each -> !proven.contains(each.problem()))
            .filter(each -> verdicts.isDetailed() || !each.isNote())
            .toList();
    List<String> lines =
        others.stream().map(each -> (each.isNote() ? "note: " : "") + each.problem()).toList();
    return Section.of("Other lint findings", limited(lines))
        .counting(others, "finding")
        .then(Paragraph.all(Explanations.line(others.stream().map(Finding::page)).stream()));
  }

  /** What qualifies a map's result, and has no other place in its short report. */
  Section ofShortReview(MapSections sections) {
    CoverageMap map = sections.map();
    // If there are gaps, the summary names the alerts that may page for them.
    List<String> untested =
        report.untested().stream()
            .map(UntestedRule::rule)
            .filter(each -> map.gaps().isEmpty() || !map.untested().contains(each))
            .distinct()
            .toList();
    List<Paragraph> notes = new ArrayList<>(sections.causes());
    notes.add(
        Paragraph.onlyIf(
            !untested.isEmpty() && !map.isPartial(),
            "Rules that were not tested: " + MapText.listing(untested) + "."));
    notes.addAll(qualifyingNotes());
    return notesSection(notes);
  }

  /** Only the notes that qualify the result. */
  Section briefNotes() {
    return notesSection(qualifyingNotes());
  }

  private List<Paragraph> qualifyingNotes() {
    return Paragraph.all(report.tuning().notes().stream().filter(Note::isCaveat).map(Note::text));
  }

  Section notes() {
    List<Paragraph> notes =
        new ArrayList<>(limited(byText(report.tuning().rules(), this::notesOf)));
    notes.addAll(Paragraph.all(report.tuning().notes().stream().map(Note::text)));
    notes.addAll(Paragraph.all(runNotes().stream()));
    return notesSection(notes);
  }

  private static Section notesSection(List<Paragraph> notes) {
    Section section = Section.of("Notes", notes);
    return section.counting(section.blocks(), "note");
  }

  private List<String> notesOf(RuleTuning rule) {
    List<String> notes = new ArrayList<>(rule.notes());
    if (verdicts.isDetailed() && rule.advice().isEmpty()) {
      rule.bounds().forEach(bound -> notes.add(bound.text()));
    }
    return notes;
  }

  private List<String> runNotes() {
    Tuning tuning = report.tuning();
    List<String> notes = new ArrayList<>();
    if (report.plan().isPresent() && tuning.map().isEmpty() && !report.evaluated().isEmpty()) {
      report.plan().get().scenarios().stream()
          .filter(each -> !each.description().isEmpty())
          .forEach(each -> notes.add(each.name() + ": " + each.description()));
      notes.add(
          "Planned clusters are small. To test thresholds that depend on size or traffic, describe yours for --system.");
    }
    if (tuning.abortedRuns() > 0) {
      notes.add(
          Sentences.count(tuning.abortedRuns(), "run")
              + " stopped early on an invariant violation; results up to that point are included.");
    }
    if (tuning.runs() > 0) {
      notes.add(
          "Seeds %d..%d: %s, %s of virtual time."
              .formatted(
                  tuning.seeds().first(),
                  tuning.seeds().last(),
                  Sentences.count(tuning.runs(), "run"),
                  DisplayText.roughDuration(tuning.virtualMillis() / 1000.0)));
    }
    return notes;
  }

  /** Rules with the same text share a line. */
  private List<String> byText(List<RuleTuning> rules, Function<RuleTuning, List<String>> texts) {
    Map<String, List<String>> rulesByText = new LinkedHashMap<>();
    for (RuleTuning rule : rules) {
      for (String text : texts.apply(rule)) {
        rulesByText.computeIfAbsent(text, key -> new ArrayList<>()).add(rule.name());
      }
    }
    return lines(rulesByText);
  }

  private List<String> lines(Map<String, List<String>> rulesByText) {
    return rulesByText.entrySet().stream()
        .map(each -> names(each.getValue()) + ": " + each.getKey())
        .toList();
  }

  private String names(List<String> rules) {
    return String.join(", ", verdicts.abridged(rules));
  }

  private List<Paragraph> limited(List<String> lines) {
    Limit limit = LINES.unless(verdicts.isDetailed());
    List<Paragraph> shown = new ArrayList<>(Paragraph.all(limit.shown(lines).stream()));
    shown.add(limit.remainder(lines, TuneVerdicts::useDetails));
    return shown;
  }
}
