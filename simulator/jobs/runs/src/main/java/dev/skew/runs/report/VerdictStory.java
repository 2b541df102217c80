package dev.skew.runs.report;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.StepResult;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.runs.result.DisplayText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Why a run has its verdict. */
record VerdictStory(Report report) {

  Section section(int maxRows) {
    List<StoryRow> rows =
        Stream.of(earlyStop(), violations(), missedSteps(), expectations(), unluckyExpectations())
            .flatMap(Function.identity())
            .toList();
    return Section.of(
        "Verdict: " + ReportText.verdict(report),
        Paragraph.of(RunOpening.caveat(report).orElseGet(this::basis)),
        Paragraph.onlyIf(!report.steps().isEmpty(), stepsReproduced()),
        StoryRow.table(rows, maxRows));
  }

  /** A run passes if it does what its scenario expects, however bad that is for users. */
  private String basis() {
    return report.expectations().isEmpty()
        ? "The scenario states no expectations."
        : "Judged by what the scenario expects: " + ReportText.metExpectations(report) + ".";
  }

  private String stepsReproduced() {
    long reproduced = report.steps().stream().filter(each -> each.status().isReproduced()).count();
    return "The run reproduced %d of the scenario's %s."
        .formatted(reproduced, Sentences.count(report.steps().size(), "step"));
  }

  /** A run that was cut short says so, whatever else it has found. */
  private Stream<StoryRow> earlyStop() {
    String stop = "The run stopped early, at " + DisplayText.shortClock(report.virtualNanos());
    return Stream.of(new StoryRow("undecided", Text.of(stop)))
        .filter(any -> ReportText.cutShort(report) > 0);
  }

  /** The first violation of each invariant. */
  private Stream<StoryRow> violations() {
    Map<String, ViolationReport> first = new LinkedHashMap<>();
    report.violations().forEach(each -> first.putIfAbsent(each.invariant(), each));
    return first.values().stream().map(this::row);
  }

  private StoryRow row(ViolationReport violation) {
    String guarantee =
        Stream.of(Invariant.values())
            .filter(each -> each.label().equals(violation.invariant()))
            .map(Invariant::meaning)
            .findFirst()
            .orElse(violation.invariant());
    String broken =
        "\"%s\" was found broken at %s"
            .formatted(guarantee, DisplayText.shortClock(violation.atNanos()));
    return violation.allowed()
        ? new StoryRow("allowed", Text.of(broken))
        : failure("VIOLATED", broken, violation.detail());
  }

  private Stream<StoryRow> missedSteps() {
    return report.steps().stream()
        .filter(each -> !each.status().isReproduced() && !each.detail().isEmpty())
        .map(
            each ->
                failure(
                    each.status() == StepResult.Status.MISSED ? "missed" : "not checked",
                    StoryRow.excerpt(each.text()),
                    each.detail()));
  }

  private Stream<StoryRow> expectations() {
    return report.expectations().stream()
        .filter(each -> each.failsTheRun() || each.untested() || each.inconclusive())
        .filter(each -> !isToldByStep(each))
        .map(each -> failure(ReportText.status(each), each.what(), each.reason()));
  }

  private boolean isToldByStep(ExpectationResult expectation) {
    return report.steps().stream()
        .filter(step -> !step.status().isReproduced() && !step.detail().isEmpty())
        .anyMatch(step -> step.expectations().contains(expectation));
  }

  /** The unmet expectations that only some seeds have to meet. */
  private Stream<StoryRow> unluckyExpectations() {
    return report.expectations().stream()
        .filter(each -> !each.met() && each.scope() == Report.Scope.SOME_SEED && !each.untested())
        .map(each -> new StoryRow(ReportText.status(each), Text.of(each.what() + "; try --seeds")));
  }

  /** The reason is not shortened, because it can end with the suggested fix. */
  private static StoryRow failure(String label, String what, String reason) {
    String firstLine = reason.lines().findFirst().orElse("");
    return new StoryRow(
        label, Text.of(Tone.BAD, what).then(firstLine.isEmpty() ? "" : ": " + firstLine));
  }
}
