package dev.skew.serve.cli.console;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.kernel.text.Paint;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.pager.Page;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.runs.report.ReportText;
import dev.skew.runs.report.RunOpening;
import dev.skew.runs.report.UserImpact;
import dev.skew.runs.result.DisplayText;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.ResultWriter;
import dev.skew.runs.result.SweepSummary;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Prints results as text: the verdict, then the timeline and the expectations.
 *
 * @param replayCommand reproduces a run of a sweep when the seed is appended
 */
public record TextResults(Console console, String replayCommand) implements ResultWriter {

  private static final String SEVERITY = "severity";

  @Override
  public void writeSingle(FinishedRun run) {
    Report report = run.report();
    console.print(RunOpening.of(report));
    timeline(report.timeline());
    alerts(run.alerts());
    violations(report);
    expectations("Expectations", report.expectations());
    measures(ReportText.measures(report));
    criteria(report.criteria());
    Assumptions.lines(report.assumptions()).forEach(console::println);
    SampleWarnings.lines(report.warnings()).forEach(console::println);
    footer(run);
  }

  /**
   * Prints an application's run, whose details start with the given lines.
   *
   * @param isFull whether to add the timeline, the measures and the criteria that are met
   */
  public void writeApplication(
      FinishedRun run, List<String> lead, UserImpact impact, boolean isFull) {
    Report report = run.report();
    console.print(RunOpening.of(report));
    lead.forEach(console::println);
    violations(report);
    expectations("Expectations", report.expectations());
    alerts(run.alerts());
    if (isFull) {
      timeline(report.timeline());
      measures(impact.measures(report));
    }
    criteria(
        impact.criteria(report).stream()
            .filter(each -> isFull || each.judgement() == Judgement.NOT_MET)
            .toList());
    Assumptions.lines(report.assumptions()).forEach(console::println);
    SampleWarnings.lines(report.warnings()).forEach(console::println);
    footer(run);
  }

  @Override
  public void writeSweepRun(FinishedRun run) {
    Report report = run.report();
    console.clearLive();
    console.printf(
        "seed %-6d %s  trace hash %s%s%n",
        report.seed(), verdictWord(report), report.traceHash(), ReportText.reasons(report));
  }

  @Override
  public void writeSummary(SweepSummary summary) {
    console.clearLive();

    summary
        .firstFailingSeed()
        .ifPresent(seed -> expectations("Failures of seed " + seed, summary.firstFailures()));
    totals(summary);
    refusals(summary);
    Assumptions.lines(summary.assumptions()).forEach(console::println);
    SampleWarnings.lines(summary.warnings()).forEach(console::println);
    // The runs scroll past as they end, so the last screen is the one that users see.
    console.println();
    console.print(RunOpening.of(summary, replayCommand));
  }

  private void totals(SweepSummary summary) {
    if (summary.someSeedHits().isEmpty() && summary.criteria().isEmpty()) {
      return;
    }
    console.paragraph("Over all runs");
    for (Map.Entry<String, Integer> hits : summary.someSeedHits().entrySet()) {
      boolean isMet = hits.getValue() > 0;
      String status = status(isMet ? "met" : "not met", isMet, !isMet);
      console.printf(
          "  %s in %s: %s%n", status, Sentences.count(hits.getValue(), "run"), hits.getKey());
    }
    for (SweepSummary.CriterionCounts criterion : summary.criteria()) {
      console.printf(
          "  %s: met in %,d, not met in %,d, not applicable in %,d%n",
          criterion.title(),
          criterion.count(Judgement.MET),
          criterion.count(Judgement.NOT_MET),
          criterion.count(Judgement.NOT_APPLICABLE));
    }
  }

  private void refusals(SweepSummary summary) {
    if (summary.refusals().isEmpty()) {
      return;
    }
    console.paragraph("Refused commands");
    for (SweepSummary.RefusalCount each : summary.refusals()) {
      console.printf(
          "  %s%n    %s in %s, first with seed %d: %s%n",
          each.first().command(),
          each.first().invalid() ? "invalid" : "refused",
          Sentences.count(each.runs(), "run"),
          each.firstSeed(),
          each.first().reason());
    }
  }

  private void timeline(List<TimelineEntry> timeline) {
    if (timeline.isEmpty()) {
      return;
    }
    console.paragraph("Timeline");
    timeline.forEach(
        each ->
            console.printf(
                "  %11s  %s%n", DisplayText.clock(each.atNanos()), marked(console, each)));
  }

  /** The text of an entry, after the mark of its level. */
  public static String marked(Console console, TimelineEntry entry) {
    return switch (entry.level()) {
      case NOTE -> "  " + entry.text();
      case FAULT -> console.paint(Paint.BAD, "! " + entry.text());
      case HEAL -> console.paint(Paint.GOOD, "+ " + entry.text());
      case VIOLATION -> console.paint(Paint.WORST, "X " + entry.text());
    };
  }

  public void alerts(AlertHistory alerts) {
    if (alerts.episodes().isEmpty()) {
      return;
    }
    console.println();
    console.printf("Alerts%n  %11s %11s %11s%n", "pending", "firing", "ended");
    for (AlertEpisode each : alerts.episodes()) {
      OptionalLong fired = each.firedAtMillis();
      console.printf(
          "  %11s %11s %11s  %-5s %s%s%n",
          DisplayText.clock(alerts.nanosAt(each.activeAtMillis())),
          clock(alerts, fired),
          clock(alerts, each.endedAtMillis()),
          each.labels().get(SEVERITY),
          console.paint(fired.isPresent() ? Paint.BAD : Paint.FAINT, each.alertName()),
          instanceLabels(each.labels()));
    }
    pages(alerts);
  }

  private void pages(AlertHistory alerts) {
    List<Page> pages = alerts.pages().stream().filter(Page::isFiring).toList();
    if (!pages.isEmpty()) {
      console.paragraph("Notifications");
      pages.forEach(page -> page(alerts, page));
    }
  }

  private void page(AlertHistory alerts, Page page) {
    Set<String> names = new TreeSet<>();
    page.alerts().forEach(each -> names.add(each.labels().get(AlertTransition.ALERT_NAME)));
    console.printf(
        "  %11s  %s notified of %s%n",
        DisplayText.clock(alerts.nanosAt(page.atMillis())),
        console.paint(Paint.STRONG, page.receiver()),
        String.join(", ", names));
  }

  /** The labels that identify an alert instance, without the routing labels. */
  private static String instanceLabels(Labels labels) {
    String text =
        labels.without(Set.of(AlertTransition.ALERT_NAME, SEVERITY, "team", "region")).toString();
    return text.equals("{}") ? "" : text;
  }

  private static String clock(AlertHistory alerts, OptionalLong millis) {
    return millis.isPresent() ? DisplayText.clock(alerts.nanosAt(millis.getAsLong())) : "-";
  }

  private void violations(Report report) {
    List<ViolationReport> violations = report.violations();
    if (violations.isEmpty()) {
      return;
    }
    console.println();
    boolean isCut = violations.size() < report.violationCount();
    String part = ", the first " + violations.size() + " of " + report.violationCount();
    console.println("Violations" + (isCut ? part : ""));
    for (ViolationReport violation : violations) {
      console.printf(
          "  %11s  %s: %s%n",
          DisplayText.clock(violation.atNanos()),
          console.paint(Paint.WORST, violation.invariant()),
          violation.detail().replace("\n", "\n               "));
      for (String event : violation.lastEvents()) {
        console.println("               " + console.paint(Paint.FAINT, event));
      }
    }
  }

  private void expectations(String heading, List<ExpectationResult> expectations) {
    if (expectations.isEmpty()) {
      return;
    }
    console.paragraph(heading);
    for (ExpectationResult expectation : expectations) {
      console.println("  " + metWord(expectation) + "  " + expectation.what());
      if (!expectation.detail().isEmpty()) {
        console.println("           " + console.paint(Paint.FAINT, expectation.reason()));
      }
    }
  }

  private void criteria(List<Criterion> criteria) {
    if (criteria.isEmpty()) {
      return;
    }
    console.paragraph("Success criteria");
    int width = criteria.stream().mapToInt(each -> each.title().length()).max().orElse(0);
    for (Criterion criterion : criteria) {
      console
          .out()
          .printf(
              "  %s  %-" + width + "s  %s%n",
              status(
                  ReportText.status(criterion),
                  criterion.judgement() == Judgement.MET,
                  criterion.judgement() == Judgement.NOT_MET),
              criterion.title(),
              criterion.detail());
    }
  }

  private void measures(Map<String, String> measures) {
    if (measures.isEmpty()) {
      return;
    }
    console.paragraph("Measurements (whole run, all workloads)");
    int width = measures.keySet().stream().mapToInt(String::length).max().orElse(0);
    measures.forEach(
        (name, value) -> console.out().printf("  %-" + width + "s  %s%n", name, value));
    if (measures.keySet().stream().anyMatch(name -> name.endsWith("-violations"))) {
      console.println(
          "  Violation counts include systems and guarantees that no expectation covers.");
    }
  }

  private void footer(FinishedRun run) {
    Report report = run.report();
    double virtualSeconds = report.virtualNanos() / 1e9;
    double wallSeconds = Math.max(run.wallNanos() / 1e9, 1e-9);
    console.println();
    console.printf("seed %d, trace hash %s%n", report.seed(), report.traceHash());
    console.printf(
        "%s s of virtual time in %.2f s, %,.0fx real time; %s%n",
        JsonNumbers.roundedSeconds(report.virtualNanos()).toPlainString(),
        wallSeconds,
        virtualSeconds / wallSeconds,
        Sentences.count(report.events(), "event"));
  }

  private String metWord(ExpectationResult expectation) {
    return status(
        ReportText.status(expectation),
        expectation.met() && expectation.scope() != Scope.NO_SEED,
        expectation.failsTheRun());
  }

  private String status(String word, boolean isGood, boolean isBad) {
    return console.paint(
        isGood ? Paint.GOOD : isBad ? Paint.BAD : Paint.FAINT, "%-7s".formatted(word));
  }

  private String verdictWord(Report report) {
    return console.paint(
        report.verdict() == Report.Verdict.PASSED ? Paint.GOOD : Paint.WORST,
        ReportText.verdict(report));
  }
}
