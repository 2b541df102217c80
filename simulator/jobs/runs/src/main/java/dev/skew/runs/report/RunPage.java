package dev.skew.runs.report;

import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.runs.page.HtmlPage;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders a run as one HTML page that loads nothing else. The template escapes all values. */
public final class RunPage {
  private static final int ROW_HEIGHT = 18;
  private static final int MAX_LABEL_LENGTH = 28;

  private RunPage() {}

  /** A fault or alert on the time axis. */
  record Bar(String style, String label, String title, long x, long width, int y) {}

  /** Returns the page, which ends with the command that reproduces the run. */
  public static String render(
      Report report, String description, RunOverview overview, String reproduce) {
    List<Bar> bars = bars(overview, report.virtualNanos());
    Map<String, Object> values = new HashMap<>();
    values.put("faults", overview.faults().stream().map(RunPage::row).toList());
    values.put("alerts", overview.detections().stream().map(RunPage::row).toList());
    values.put("expectations", report.expectations().stream().map(RunPage::row).toList());
    values.put("violations", report.violations().stream().map(RunPage::row).toList());
    Optional<UserImpact> impact = overview.impact();
    values.put("impact", rows(impact.map(UserImpact::rows).orElse(Map.of())));
    List<Criterion> criteria = impact.map(each -> each.criteria(report)).orElse(report.criteria());
    values.put("criteria", criteria.stream().map(RunPage::row).toList());
    values.put("timeline", report.timeline().stream().map(RunPage::row).toList());
    values.put(
        "measures",
        rows(
            impact
                .map(each -> each.measures(report))
                .orElseGet(() -> ReportText.measures(report))));
    values.put("report", report);
    values.put("description", description);
    values.put("assumptionsHeading", Assumptions.HEADING);
    values.put("assumptions", report.assumptions());
    values.put("warningsHeading", SampleWarnings.HEADING);
    values.put("warnings", report.warnings());
    values.put("passed", report.verdict() == Report.Verdict.PASSED);
    values.put("verdict", ReportText.verdict(report) + ReportText.reasons(report));
    values.put("caveat", RunOpening.caveat(report).stream().toList());
    values.put("todo", HtmlPage.actions(RunOpening.of(report)));
    values.put("duration", DisplayText.shortClock(report.virtualNanos()));
    values.put("reproduce", reproduce);
    values.put("timeAxis", Chart.timeAxis(overview.durationNanos()));
    values.put("bars", bars);
    values.put("barsHeight", bars.size() * ROW_HEIGHT);
    values.put("charts", charts(overview.traffic()));
    values.put("failedCommands", overview.failedCommands());
    values.put("withoutDetections", overview.noDetectionsReason());
    String title = report.scenario() + ", seed " + report.seed();
    return HtmlPage.report(title, RunPage.class, "run.mustache", values);
  }

  private static List<Chart> charts(ClientTraffic traffic) {
    if (traffic.byOperation().isEmpty()) {
      return List.of();
    }
    double seconds = traffic.intervalNanos() / 1e9;
    return List.of(
        Chart.of("Availability", "%", traffic, series -> i -> 100 * series.availability(i, i + 1)),
        Chart.of("p99 latency of successful requests", "ms", traffic, series -> series::p99Millis),
        Chart.of("Request rate", "req/s", traffic, series -> i -> series.completed(i) / seconds));
  }

  private static List<Bar> bars(RunOverview overview, long endNanos) {
    double duration = (double) overview.durationNanos();
    List<Bar> bars = new ArrayList<>();
    for (InjectedFault fault : overview.faults()) {
      long start = fault.startNanos();
      addBar(
          bars,
          "injected",
          "#" + fault.number() + " " + fault.description(),
          start / duration,
          fault.endNanos().orElse(fault.isPersistent() ? endNanos : start) / duration);
    }
    for (Detection alert : overview.detections()) {
      addBar(
          bars,
          "firing",
          alert.alert() + " " + alert.severity(),
          alert.firedNanos() / duration,
          alert.resolvedNanos().orElse(endNanos) / duration);
    }
    return bars;
  }

  private static void addBar(List<Bar> bars, String style, String title, double from, double to) {
    String label = title.replaceFirst(" --.*", "");
    if (label.length() > MAX_LABEL_LENGTH) {
      label = label.substring(0, MAX_LABEL_LENGTH - 1) + "…";
    }
    bars.add(
        new Bar(
            style,
            label,
            title,
            Chart.x(from),
            Math.max(3, Chart.x(to) - Chart.x(from)),
            bars.size() * ROW_HEIGHT));
  }

  private static List<TableRow> rows(Map<String, String> pairs) {
    return pairs.entrySet().stream()
        .map(each -> TableRow.of(each.getKey(), each.getValue()))
        .toList();
  }

  private static TableRow row(InjectedFault fault) {
    return TableRow.of(fault.span(), "#" + fault.number(), fault.description(), fault.nodes());
  }

  private static TableRow row(Detection alert) {
    return TableRow.of(
        alert.alert(),
        alert.severity(),
        DisplayText.shortClock(alert.firedNanos()),
        alert.resolved(),
        alert.timeToDetect());
  }

  private static TableRow row(Report.ExpectationResult result) {
    return row(result.failsTheRun(), ReportText.status(result), result.what(), result.reason());
  }

  private static TableRow row(Report.ViolationReport violation) {
    return row(
        true, DisplayText.clock(violation.atNanos()), violation.invariant(), violation.detail());
  }

  private static TableRow row(Criterion criterion) {
    boolean isBad = criterion.judgement() == Criterion.Judgement.NOT_MET;
    return row(isBad, ReportText.status(criterion), criterion.title(), criterion.detail());
  }

  private static TableRow row(Report.TimelineEntry entry) {
    boolean isBad = entry.level() == Report.Level.FAULT || entry.level() == Report.Level.VIOLATION;
    return row(isBad, DisplayText.clock(entry.atNanos()), entry.text());
  }

  private static TableRow row(boolean isBad, String... cells) {
    return TableRow.styled(isBad ? "fail" : "", cells);
  }
}
