package dev.skew.serve.report;

import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.rehearse.review.HtmlPage;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.serve.result.DisplayText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Renders a run as one HTML page that loads nothing else. The template escapes all values. */
public final class RunPage {
  private static final int ROW_HEIGHT = 18;
  private static final int MAX_LABEL_LENGTH = 28;

  private RunPage() {}

  /** A table row, with a CSS class. */
  record Row(String style, List<String> cells) {
    Row(String style, String... cells) {
      this(style, List.of(cells));
    }
  }

  /** A fault or alert on the time axis. */
  record Bar(String style, String label, String title, long x, long width, int y) {}

  /** Returns the page, which ends with the command that reproduces the run. */
  public static String render(
      Report report, String description, RunOverview overview, String reproduce) {
    List<Bar> bars = bars(overview, report.virtualNanos());
    Map<String, Object> values = new HashMap<>(tables(report, overview));
    values.put("report", report);
    values.put("description", description);
    values.put("passed", report.verdict() == Report.Verdict.PASSED);
    values.put("verdict", ReportText.verdict(report) + ReportText.reasons(report));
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

  private static Map<String, List<Row>> tables(Report report, RunOverview overview) {
    Map<String, List<Row>> tables = new HashMap<>();
    tables.put("faults", overview.faults().stream().map(RunPage::faultRow).toList());
    tables.put("alerts", overview.detections().stream().map(RunPage::alertRow).toList());
    tables.put(
        "expectations",
        report.expectations().stream()
            .map(
                each ->
                    new Row(
                        style(each.failsTheRun()),
                        ReportText.status(each),
                        each.what(),
                        each.reason()))
            .toList());
    tables.put(
        "violations",
        report.violations().stream()
            .map(
                each ->
                    new Row(
                        "fail", DisplayText.clock(each.atNanos()), each.invariant(), each.detail()))
            .toList());
    tables.put(
        "criteria",
        report.criteria().stream()
            .map(
                each ->
                    new Row(
                        style(each.judgement() == Criterion.Judgement.NOT_MET),
                        ReportText.status(each),
                        each.title(),
                        each.detail()))
            .toList());
    tables.put(
        "measures",
        ReportText.measures(report).entrySet().stream()
            .map(each -> new Row("", each.getKey(), each.getValue()))
            .toList());
    tables.put(
        "timeline",
        report.timeline().stream()
            .map(
                each ->
                    new Row(
                        style(
                            each.level() == Report.Level.FAULT
                                || each.level() == Report.Level.VIOLATION),
                        DisplayText.clock(each.atNanos()),
                        each.text()))
            .toList());
    return tables;
  }

  private static Row faultRow(InjectedFault fault) {
    return new Row("", fault.span(), "#" + fault.number(), fault.description(), fault.nodes());
  }

  private static Row alertRow(Detection alert) {
    return new Row(
        "",
        alert.alert(),
        alert.severity(),
        DisplayText.shortClock(alert.firedNanos()),
        alert.resolved(),
        alert.timeToDetect());
  }

  private static String style(boolean isBad) {
    return isBad ? "fail" : "";
  }
}
