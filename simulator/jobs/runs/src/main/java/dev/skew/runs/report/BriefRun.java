package dev.skew.runs.report;

import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Section;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A short report of a run, for the author of its scenario. */
public final class BriefRun {
  private static final Limit EVENTS = new Limit(15);
  private static final Limit VIOLATIONS = new Limit(3);

  private BriefRun() {}

  /** The verdict, the steps, the impact on users, the alerts and what followed the fault. */
  public static Document of(OverviewSections events) {
    Report report = events.report();
    List<Block> blocks = new ArrayList<>(events.all(/* isFull= */ false));
    blocks.add(violations(report));
    blocks.add(RunSections.expectations("Other expectations", unmetOutsideSteps(report)));
    blocks.add(notableEvents(report));
    blocks.add(RunSections.warnings(report.warnings()));
    return new Document(RunOpening.title(report), verdict(report), blocks);
  }

  /** The opening without what to do, which would repeat the missed steps. */
  private static Opening verdict(Report report) {
    Opening opening = new Opening();
    RunOpening.of(report).results().forEach(each -> opening.result(each.text()));
    return opening;
  }

  public static Section timeline(List<TimelineEntry> entries, Limit limit, String remedy) {
    return RunSections.timeline(limit.shown(entries))
        .then(limit.remainder(entries, hidden -> "And %d more; %s.".formatted(hidden, remedy)));
  }

  public static Section measures(Report report) {
    return RunSections.measures(ReportText.measures(report));
  }

  private static Section violations(Report report) {
    return Section.of(
        "Violations",
        Items.of(
            VIOLATIONS.shown(report.violations()).stream()
                .map(
                    each ->
                        "%s at %s: %s"
                            .formatted(
                                each.invariant(),
                                DisplayText.clock(each.atNanos()),
                                each.detail().lines().findFirst().orElse("")))
                .toList()));
  }

  private static List<ExpectationResult> unmetOutsideSteps(Report report) {
    return report.expectations().stream()
        .filter(each -> each.failsTheRun() || each.untested())
        .filter(
            each -> report.steps().stream().noneMatch(step -> step.expectations().contains(each)))
        .toList();
  }

  /** The timeline from the first fault on, with only the first of equal entries. */
  private static Section notableEvents(Report report) {
    boolean hasFault = report.timeline().stream().anyMatch(BriefRun::isFault);
    Map<String, TimelineEntry> firstByText = new LinkedHashMap<>();
    report.timeline().stream()
        .dropWhile(each -> hasFault && !isFault(each))
        .forEach(each -> firstByText.putIfAbsent(each.text(), each));
    return timeline(List.copyOf(firstByText.values()), EVENTS, "see the events of the run");
  }

  private static boolean isFault(TimelineEntry entry) {
    return entry.level() == Report.Level.FAULT;
  }
}
