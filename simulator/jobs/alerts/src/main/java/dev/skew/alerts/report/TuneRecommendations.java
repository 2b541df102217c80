package dev.skew.alerts.report;

import dev.skew.alerts.change.GeneratedRules;
import dev.skew.alerts.change.RuleChange;
import dev.skew.alerts.change.RuleChanges;
import dev.skew.alerts.change.ValueChange;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.score.Detection;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.kernel.text.YamlText;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.setting.Addition;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Code;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes to make: the defects to fix by hand, and then everything that {@code --write} does,
 * as YAML with the evidence in comments.
 */
final class TuneRecommendations {
  /** The most changes of each kind that are listed, unless all are asked for. */
  private static final Limit CHANGES = new Limit(10);

  private static final String NOT_WRITTEN = "--write leaves this out: ";

  private TuneRecommendations() {}

  static Section of(TuneReport report, boolean showsAll) {
    Tuning tuning = report.tuning();
    Limit limit = CHANGES.unless(showsAll);
    List<String> fixes = fixes(report);
    // The tables of a map already have the added rules, and it has too many faults to list.
    List<List<String>> edits = edits(report, showsAll || tuning.map().isEmpty());
    long unwritten = unwritten(report);
    int hidden = limit.hidden(fixes) + limit.hidden(edits);
    Section section =
        Section.of("Changes to make", Paragraph.all(limit.shown(fixes).stream()))
            .withGist(
                "%,d by hand, %,d with --write"
                    .formatted(fixes.size() + unwritten, Math.max(0, edits.size() - unwritten)))
            .then(
                Paragraph.onlyIf(
                    hidden > 0,
                    "Use --verbose for " + Sentences.count(hidden, "more change") + "."));
    if (!edits.isEmpty()) {
      return section.then(
          Paragraph.of(
              evidence(tuning)
                  + "; --write applies them"
                  + (unwritten > 0 ? ", except where noted:" : ":")),
          new Code("yaml", limit.shown(edits).stream().flatMap(List::stream).toList()),
          Paragraph.onlyIf(
              !tuning.additions().isEmpty() && tuning.history().isEmpty() && tuning.map().isEmpty(),
              "Score added rules on your history before you adopt them; real traffic is noisier."));
    }
    boolean isSettled =
        fixes.isEmpty()
            && tuning.map().stream().allMatch(map -> map.gaps().isEmpty())
            && tuning.rules().stream().anyMatch(each -> each.verdict().kind().isConclusive());
    return section.then(
        Paragraph.onlyIf(
            isSettled, "The evidence supports no other threshold, 'for' duration or added rule."));
  }

  /** The number of changes to Helm charts and generated files that {@code --write} leaves out. */
  private static long unwritten(TuneReport report) {
    RuleChanges changes = report.changes();
    return changes.all().stream().filter(each -> each.obstacle().isPresent()).count()
        + RuleFileUpdater.additions(report.tuning()).stream()
            .filter(group -> changes.obstacleToAdding(group.file()).isPresent())
            .count();
  }

  private static String evidence(Tuning tuning) {
    List<RuleTuning> simulated =
        tuning.rules().stream()
            .filter(each -> each.advice().isPresent() && each.proposal().isEmpty())
            .toList();
    if (simulated.isEmpty() && tuning.additions().isEmpty()) {
      return "Chosen on the history";
    }
    boolean hasRecorded = tuning.rules().stream().anyMatch(each -> each.proposal().isPresent());
    return simulatedEvidence(tuning, simulated)
        + (hasRecorded ? ", except for those that were chosen on the history" : "");
  }

  /** A correction of logic is not fitted to the runs, so all of them confirm it. */
  private static String simulatedEvidence(Tuning tuning, List<RuleTuning> changed) {
    Seeds seeds = tuning.seeds();

    long settings = changed.stream().filter(each -> each.sweep().best().isPresent()).count();
    String halves =
        "on %s and validated on %s"
            .formatted(
                range(seeds.first(), seeds.lastSelection()),
                range(seeds.lastSelection() + 1, seeds.last()));
    boolean mayLackSeeds =
        tuning.map().filter(map -> map.method() == CoverageMap.Method.QUICK).isPresent();
    if (mayLackSeeds && (settings < changed.size() || !tuning.additions().isEmpty())) {
      String held = "These changes hold in all runs";
      return settings == 0 ? held : held + ", and the settings were selected " + halves;
    }
    if (settings == changed.size()) {
      return "Selected " + halves;
    }
    String all = "Corrections hold on " + range(seeds.first(), seeds.last());
    return settings == 0 && tuning.additions().isEmpty()
        ? all
        : all + ", and the other changes were selected " + halves;
  }

  private static String range(long first, long last) {
    return first == last ? "seed " + first : "seeds " + first + ".." + last;
  }

  /** All changes as YAML, with those to make by hand as comments; empty if there are none. */
  static String text(TuneReport report) {
    return Stream.concat(
            fixes(report).stream().map(TuneRecommendations::comment),
            edits(report, /* isFull= */ true).stream().flatMap(List::stream))
        .collect(Collectors.joining("\n"));
  }

  private static List<String> fixes(TuneReport report) {
    return report.tuning().rules().stream()
        .sorted(Comparator.comparing(each -> each.verdict().kind()))
        .flatMap(each -> fixes(each).stream())
        .toList();
  }

  /** What to change in a rule by hand. */
  static List<String> fixes(RuleTuning rule) {
    List<String> fixes = new ArrayList<>();
    String name = rule.name() + " (" + place(rule) + "): ";
    if (rule.verdict().kind().isProblem() && rule.advice().isEmpty()) {
      fixes.add(
          name
              + remedy(rule)
              + GeneratedRules.obstacleTo(rule.rule()).map(each -> "; " + each).orElse(""));
    }
    for (String other : rule.delivery().duplicated()) {
      fixes.add(
          name
              + "duplicates %s; their alerts have the same labels and are delivered as one. Remove one, or add a label that tells them apart"
                  .formatted(other));
    }
    return fixes;
  }

  /** What the linter suggests, why no setting helps, or else the defect itself. */
  private static String remedy(RuleTuning rule) {
    return rule.facts()
        .proof()
        .map(each -> "suggestion: " + each.suggestion())
        .or(rule::whyNotLoosened)
        .orElse("change it by hand; " + rule.verdict().reason());
  }

  private static String place(RuleTuning rule) {
    return Optional.ofNullable(rule.rule().source().get("alert"))
        .map(each -> each.problem(0, ""))
        .map(each -> each.file() + ":" + each.line())
        .orElse("built in");
  }

  private static List<List<String>> edits(TuneReport report, boolean isFull) {
    Tuning tuning = report.tuning();
    List<List<String>> edits = new ArrayList<>();
    RuleChanges changes = report.changes();
    for (RuleTuning rule : tuning.rules()) {
      changes.of(rule).ifPresent(written -> edits.add(change(rule, written, isFull)));
    }
    if (isFull) {
      RuleFileUpdater.additions(tuning)
          .forEach(group -> edits.add(addition(group, tuning, changes)));
    }
    return edits;
  }

  private static List<String> change(RuleTuning rule, RuleChange written, boolean isFull) {
    Proposal<Score> advice = rule.advice().orElseThrow();
    List<String> lines = new ArrayList<>();
    lines.add("- alert: " + YamlText.blockValue(rule.rule().name()) + "  " + comment(place(rule)));
    for (String change : TuningFormat.changes(rule, advice.variant())) {
      lines.add(
          "  "
              + change
              + (change.startsWith("for:")
                  ? "  # was " + Durations.format(rule.rule().forMillis())
                  : ""));
    }
    lines.addAll(consequences(written));
    if (rule.proposal().isPresent()) {
      lines.addAll(recordedResult(rule.proposal().get()));
      return lines;
    }
    advice.bounds().forEach(bound -> lines.add("  # " + bound.text()));
    int shown = lines.size() + 1;
    advice
        .after()
        .detections()
        .forEach(
            (fault, found) -> {
              Detection before = advice.before().detections().get(fault);
              if (before != null
                  && found.detectedCount() + before.detectedCount() > 0
                  && (isFull
                      || lines.size() < shown
                      || found.detectedCount() != before.detectedCount())) {
                lines.add(
                    "  # %s: %s, was %s"
                        .formatted(fault.label(), detection(found), detection(before)));
              }
            });
    lines.add(
        "  # false positives/week: %s, was %s"
            .formatted(noise(advice.after()), noise(advice.before())));
    return lines;
  }

  /** The annotations and chart values that change with a setting, and its caveats. */
  private static List<String> consequences(RuleChange change) {
    List<String> lines = new ArrayList<>();
    if (!change.annotations().isEmpty()) {
      lines.add("  annotations:");
    }
    for (RuleChange.Annotation each : change.annotations()) {
      lines.add(
          "    %s: %s".formatted(YamlText.blockValue(each.name()), YamlText.json(each.text())));
    }
    for (ValueChange each : change.values()) {
      String text = "set %s to %s in %s; was %s";
      lines.add(
          "  " + comment(text.formatted(each.name(), each.after(), each.place(), each.before())));
    }
    change.obstacle().ifPresent(each -> lines.add("  " + comment(NOT_WRITTEN + each)));
    change.caveats().forEach(each -> lines.add("  " + comment(each)));
    return lines;
  }

  private static List<String> recordedResult(Proposal<Tally> proposal) {
    String period =
        proposal.isHeldOut() ? "in the later period" : "on the history to which it was fitted";
    return List.of(
        "  # %s: %s".formatted(period, proposal.after().text()),
        "  # was " + proposal.before().text());
  }

  /** The group exactly as it is written. */
  private static List<String> addition(RuleGroup group, Tuning tuning, RuleChanges changes) {
    List<String> lines = new ArrayList<>(List.of(comment("A new group in " + group.file())));
    changes
        .obstacleToAdding(group.file())
        .ifPresent(each -> lines.add(comment(NOT_WRITTEN + each)));
    for (Addition each : tuning.additions()) {
      if (each.target().equals(group.file())) {
        each.faults()
            .forEach(
                fault ->
                    lines.add(
                        comment(
                            "%s detects %s: %s"
                                .formatted(
                                    each.rule().name(),
                                    fault.label(),
                                    detection(each.of(fault))))));
      }
    }
    PlainRules.text(List.of(group))
        .stripTrailing()
        .substring("groups:\n".length())
        .stripIndent()
        .lines()
        .forEach(lines::add);
    return lines;
  }

  private static String comment(String text) {
    return YamlText.comment(text).stripTrailing();
  }

  private static String detection(Detection found) {
    double median = found.delay(50);
    return found.detectedCount()
        + " of "
        + found.total()
        + (Double.isFinite(median) ? " after " + ScoreText.delay(median) : "");
  }

  private static String noise(Score score) {
    return score.isAlwaysFiring()
        ? "always firing"
        : ScoreText.number(score.falseAlarmsPerWeek().value());
  }
}
