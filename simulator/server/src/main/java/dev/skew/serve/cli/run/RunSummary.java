package dev.skew.serve.cli.run;

import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.runs.report.Detection;
import dev.skew.runs.report.InjectedFault;
import dev.skew.runs.report.ReportText;
import dev.skew.runs.report.RunOpening;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.report.UserImpact;
import dev.skew.runs.result.DisplayText;
import dev.skew.runs.result.FinishedRun;
import dev.skew.serve.cli.console.Console;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The result of a run on one screen. */
final class RunSummary {
  static final int MAX_LINES = 45;

  private static final String BLOCKS = "▁▂▃▄▅▆▇█";
  private static final int SPARKLINE_WIDTH = 60;
  private static final int MAX_FIXES = 2;
  private static final int WRAP_INDENT = 4;

  private final Console console;
  private final FinishedRun run;
  private final Report report;
  private final RunOverview overview;
  private final Routing routing;

  RunSummary(Console console, FinishedRun run, RunOverview overview, Routing routing) {
    this.routing = routing;
    this.console = console;
    this.run = run;
    this.report = run.report();
    this.overview = overview;
  }

  /** Rows can be dropped to fit the screen; heading and notes cannot. */
  private static final class Section {
    private final String heading;
    private final List<String> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private int dropped;

    Section(String heading) {
      this.heading = heading;
    }

    Stream<String> lines() {
      List<String> more =
          dropped == 0 ? List.of() : List.of("  ... " + dropped + " more lines; see --verbose");
      return Stream.of(List.of("", heading), rows, more, notes).flatMap(List::stream);
    }
  }

  /** Prints the verdict, what to do and the commands to try next, and then the summary. */
  void print(List<String> nextSteps) {
    Section next = section(Opening.HEADING);
    ReportText.fixes(report).stream()
        .limit(MAX_FIXES)
        .forEach(fix -> next.notes.add(console.fit("  " + fix)));
    nextSteps.forEach(step -> next.notes.add("  " + step));
    List<Section> sections = new ArrayList<>(List.of(verdict(), next));
    sections.addAll(events());
    sections.addAll(List.of(availability(), expectations()));
    if (!report.assumptions().isEmpty()) {
      sections.add(assumptions());
    }
    if (!report.warnings().isEmpty()) {
      sections.add(2, warnings());
    }
    while (sections.stream().flatMap(Section::lines).skip(1).count() > MAX_LINES) {
      Section longest =
          Collections.max(sections, Comparator.comparingInt(each -> each.rows.size()));
      longest.rows.remove(longest.rows.size() - 1);
      longest.dropped++;
    }
    sections.stream().flatMap(Section::lines).skip(1).forEach(console::println);
  }

  /** The user impact, faults and alerts, without a limit of lines. */
  List<String> lead() {
    return events().stream().flatMap(Section::lines).toList();
  }

  private List<Section> events() {
    return Stream.concat(
            overview.impact().map(this::impact).stream(), Stream.of(faults(), alerts()))
        .toList();
  }

  private Section impact(UserImpact impact) {
    Section section = section("User impact");
    Map<String, String> rows = impact.rows();
    int width = rows.keySet().stream().mapToInt(String::length).max().orElse(1);
    rows.forEach(
        (when, what) ->
            section.rows.add(console.fit(String.format("  %-" + width + "s  %s", when, what))));
    return section;
  }

  private Section section(String heading) {
    return new Section(line(Paint.STRONG, heading));
  }

  private String line(Paint paint, String text) {
    return console.paint(paint, console.fit(text));
  }

  private Section verdict() {
    String verdict = ReportText.verdict(report) + ReportText.reasons(report);
    String heading = report.scenario() + ", seed " + report.seed() + ": " + verdict;
    Section section = new Section(line(run.passed() ? Paint.GOOD : Paint.WORST, heading));
    RunOpening.caveat(report).ifPresent(caveat -> section.notes.addAll(wrap(caveat)));
    section.notes.add(
        String.format(
            Locale.ROOT,
            "%s of virtual time in %.1f s, trace hash %s",
            DisplayText.shortClock(report.virtualNanos()),
            run.wallNanos() / 1e9,
            report.traceHash()));
    return section;
  }

  private Section faults() {
    List<InjectedFault> faults = overview.faults();
    Section section = section("Faults and operator actions" + (faults.isEmpty() ? ": none" : ""));
    overview
        .failedCommands()
        .forEach(failure -> section.rows.add(line(Paint.BAD, "  failed: " + failure)));
    int width = faults.stream().mapToInt(fault -> fault.span().length()).max().orElse(1);
    for (InjectedFault fault : faults) {
      String command = fault.description().replaceFirst("chaos ", "");
      if (fault.endNanos().isPresent() && !fault.isRepeated()) {
        command = command.replaceFirst(" --duration \\S+", "");
      }
      String nodes = fault.nodes().isEmpty() ? "" : " [" + fault.nodes() + "]";
      section.rows.add(
          console.fit(
              String.format(
                  "  #%-2d %-" + width + "s  %s%s", fault.number(), fault.span(), command, nodes)));
    }
    return section;
  }

  private Section alerts() {
    List<Detection> detections = overview.detections();
    if (detections.isEmpty()) {
      return section("Alerts: " + overview.noDetectionsReason());
    }
    boolean showsPages = overview.impact().isPresent();
    Map<Detection, Long> paged =
        showsPages ? overview.pagedNanos(routing, report.virtualNanos()) : Map.of();
    int width =
        2 + detections.stream().mapToInt(each -> each.alert().length()).reduce(4, Math::max);
    String layout = "%-" + width + "s  %-8s %7s" + (showsPages ? " %6$7s" : "") + " %9s  %s";
    Section section =
        section(
            String.format(
                layout, "Alerts", "severity", "fired", "resolved", "time to detect", "paged"));
    for (Detection each : detections) {
      section.rows.add(
          console.fit(
              String.format(
                  layout,
                  "  " + each.alert(),
                  each.severity(),
                  DisplayText.shortClock(each.firedNanos()),
                  each.resolved(),
                  each.timeToDetect(),
                  Optional.ofNullable(paged.get(each)).map(DisplayText::shortClock).orElse("-"))));
    }
    if (showsPages) {
      section.notes.add(console.fit(firstPage(paged)));
    }
    if (overview.faults().size() > 1) {
      section.notes.add(
          line(
              Paint.FAINT,
              "  Measured from the latest fault before the alert, which may not be its cause."));
    }
    return section;
  }

  private static String firstPage(Map<Detection, Long> paged) {
    return paged.entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .map(
            page ->
                "  First page: %s, %s"
                    .formatted(page.getKey().alert(), page.getKey().delayUntil(page.getValue())))
        .orElse("  Nobody was paged.");
  }

  private Section availability() {
    Map<String, ClientTraffic.Series> traffic = overview.traffic().byOperation();
    if (traffic.isEmpty()) {
      return section("Availability: no requests completed");
    }
    Section section =
        section("Availability, 0:00 to " + DisplayText.shortClock(overview.durationNanos()));
    traffic.forEach(
        (name, series) -> {
          // Rounded down, so that 100 % means no failures.
          double percent =
              Math.floor(series.availability(0, ClientTraffic.INTERVALS) * 10_000) / 100;
          section.notes.add(
              String.format(Locale.ROOT, "  %-6s %s %6.2f %%", name, sparkline(series), percent));
        });
    return section;
  }

  /** A full block means that no request failed, and a blank that there was none. */
  private static String sparkline(ClientTraffic.Series series) {
    int step = ClientTraffic.INTERVALS / SPARKLINE_WIDTH;
    StringBuilder line = new StringBuilder();
    for (int from = 0; from < ClientTraffic.INTERVALS; from += step) {
      double value = series.availability(from, from + step);
      line.append(Double.isNaN(value) ? ' ' : BLOCKS.charAt((int) (value * (BLOCKS.length() - 1))));
    }
    return line.toString();
  }

  private Section expectations() {
    List<ExpectationResult> all = report.expectations();
    int undecided = report.undecidedExpectations().size();
    long met = all.stream().filter(each -> each.met() && each.scope() != Scope.NO_SEED).count();
    Section section =
        section(
            "Expectations: "
                + (all.isEmpty() ? "none" : met + " of " + all.size() + " met")
                + (undecided == 0
                    ? ""
                    : ", " + undecided + " undecided because the run ended early"));
    for (ExpectationResult each : all) {
      if (each.failsTheRun() || each.untested()) {
        section.rows.add(line(Paint.BAD, "  " + ReportText.status(each) + ": " + each.what()));
        each.reason().lines().limit(1).forEach(first -> section.rows.addAll(wrap("    " + first)));
      }
    }
    Set<String> invariants = new HashSet<>();
    for (Report.ViolationReport each : report.violations()) {
      if (invariants.add(each.invariant())) {
        String title = each.invariant() + " violated at " + DisplayText.clock(each.atNanos());
        addFailure(
            section,
            title + (report.verdict() == Report.Verdict.FAILED ? "" : " (allowed by the scenario)"),
            each.detail());
      }
    }
    for (ExpectationResult each : all) {
      if (!each.met() && each.scope() == Scope.SOME_SEED && !each.untested()) {
        section.rows.add(console.fit("  not on this seed (try --seeds): " + each.what()));
      }
    }
    for (Criterion each : report.criteria()) {
      if (each.judgement() == Criterion.Judgement.NOT_MET) {
        addFailure(section, "success criterion not met: " + each.title(), each.detail());
      }
    }
    return section;
  }

  private Section warnings() {
    Section section = section(SampleWarnings.HEADING);
    report.warnings().forEach(each -> section.rows.addAll(wrap("  - " + each)));
    return section;
  }

  private Section assumptions() {
    Section section = section(Assumptions.HEADING);
    Assumptions.sentences(report.assumptions())
        .forEach(each -> section.rows.addAll(wrap("  - " + each)));
    return section;
  }

  private void addFailure(Section section, String title, String detail) {
    section.rows.add(line(Paint.BAD, "  " + title));
    detail.lines().limit(1).forEach(first -> section.rows.add(console.fit("    " + first)));
  }

  /** Wraps instead of truncating, because a reason ends with the suggested fix. */
  private List<String> wrap(String text) {
    return LineWrap.lines(text, LineWrap.width(console.columns()), WRAP_INDENT).stream()
        .map(console::fit)
        .toList();
  }
}
