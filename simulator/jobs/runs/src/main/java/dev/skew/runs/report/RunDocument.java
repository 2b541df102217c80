package dev.skew.runs.report;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.runs.result.DisplayText;
import dev.skew.runs.result.FinishedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Chooses and orders the sections of a run's report. */
public final class RunDocument {
  private RunDocument() {}

  /** The full report, which starts with the steps of a story and the timeline. */
  public static Document of(FinishedRun run) {
    Report report = run.report();
    List<Block> blocks = new ArrayList<>();
    blocks.add(StorySection.full(report.steps()));
    blocks.add(RunSections.timeline(report));
    blocks.addAll(new AlertSections(run).all());
    blocks.add(RunSections.violations(report));
    blocks.add(RunSections.expectations(report));
    blocks.add(RunSections.measures(ReportText.measures(report)));
    blocks.add(RunSections.criteria(report.criteria()));
    blocks.addAll(ending(run));
    return new Document(RunOpening.title(report), RunOpening.of(report), blocks);
  }

  /**
   * The report of an application, which starts with the impact on its users.
   *
   * @param isFull whether to add the timeline, the measures and the criteria that are met
   */
  public static Document ofApplication(FinishedRun run, OverviewSections events, boolean isFull) {
    Report report = run.report();
    UserImpact impact = events.overview().impact().orElseThrow();
    List<Block> blocks = new ArrayList<>(events.all(isFull));
    blocks.add(RunSections.violations(report));
    blocks.add(RunSections.expectations(report));
    blocks.addAll(new AlertSections(run).all());
    if (isFull) {
      blocks.add(RunSections.timeline(report));
      blocks.add(RunSections.measures(impact.measures(report)));
    }
    blocks.add(
        RunSections.criteria(
            impact.criteria(report).stream()
                .filter(each -> isFull || RunSections.isMissed(each))
                .toList()));
    blocks.addAll(ending(run));
    return new Document(RunOpening.title(report), RunOpening.of(report), blocks);
  }

  private static List<Block> ending(FinishedRun run) {
    Report report = run.report();
    double wallSeconds = Math.max(run.wallNanos() / 1e9, 1e-9);
    String speed =
        String.format(
            Locale.ROOT,
            "%s s of virtual time in %.2f s, %,.0fx real time; %s",
            JsonNumbers.roundedSeconds(report.virtualNanos()).toPlainString(),
            wallSeconds,
            report.virtualNanos() / 1e9 / wallSeconds,
            Sentences.count(report.events(), "event"));
    String identity = "seed " + report.seed() + ", trace hash " + report.traceHash();
    return List.of(
        RunSections.assumptions(report.assumptions()),
        RunSections.warnings(report.warnings()),
        Items.of(Items.Style.LINES, List.of(identity, speed)));
  }

  /** The report to share, which ends with the command that reproduces the run. */
  public static Document withCharts(OverviewSections events, String description, String command) {
    Report report = events.report();
    Optional<UserImpact> impact = events.overview().impact();
    String identity =
        "%s of virtual time, model %s, trace hash %s. To reproduce: "
            .formatted(
                DisplayText.shortClock(report.virtualNanos()),
                report.model().number(),
                report.traceHash());
    return Document.of(
        RunOpening.title(report),
        RunOpening.untitled(report),
        Paragraph.of(description),
        StorySection.full(report.steps()),
        events.impact(),
        RunSections.warnings(report.warnings()),
        RunSections.assumptions(report.assumptions()),
        RunCharts.of(events.overview(), report.virtualNanos()),
        events.faults(),
        events.alertsWithEveryFiring(),
        RunSections.expectations(report),
        RunSections.violations(report),
        RunSections.criteria(impact.map(each -> each.criteria(report)).orElse(report.criteria())),
        RunSections.measures(
            impact.map(each -> each.measures(report)).orElseGet(() -> ReportText.measures(report))),
        RunSections.timeline(report),
        new Paragraph(Text.of(Tone.FAINT, identity).then(Text.code(command))));
  }
}
