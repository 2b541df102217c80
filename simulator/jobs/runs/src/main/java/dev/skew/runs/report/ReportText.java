package dev.skew.runs.report;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Wording shared by the summary, the full report and the HTML page of a run. */
public final class ReportText {
  private ReportText() {}

  public static String verdict(Report report) {
    if (report.verdict() == Report.Verdict.FAILED) {
      return "FAILED";
    }
    boolean isPartial =
        report.expectations().stream().anyMatch(one -> one.scope() == Scope.NO_SEED);
    return isPartial ? "passed so far" : "passed";
  }

  /** A short explanation of why a run failed; empty if it passed. */
  public static String reasons(Report report) {
    if (report.verdict() == Report.Verdict.PASSED) {
      return "";
    }
    List<ExpectationResult> failed =
        report.expectations().stream().filter(ExpectationResult::failsTheRun).toList();
    long untested = failed.stream().filter(ExpectationResult::untested).count();
    List<String> reasons = new ArrayList<>();
    if (failed.size() > untested) {
      reasons.add(Sentences.count(failed.size() - untested, "expectation") + " not met");
    }
    if (untested > 0) {
      reasons.add(Sentences.count(untested, "expectation") + " not tested");
    }
    if (!report.violations().isEmpty()) {
      ViolationReport first = report.violations().get(0);
      reasons.add(
          "%s, first: %s at %s"
              .formatted(
                  Sentences.count(report.violationCount(), "violation"),
                  first.invariant(),
                  DisplayText.clock(first.atNanos())));
    }
    return reasons.isEmpty() ? "" : ": " + String.join(", ", reasons);
  }

  /** What to look into after a run that failed; empty if it passed. */
  public static List<String> fixes(Report report) {
    if (report.verdict() == Report.Verdict.PASSED) {
      return List.of();
    }
    Stream<String> violation =
        report.violations().stream()
            .limit(1)
            .map(
                each ->
                    "Find out what violated %s at %s."
                        .formatted(each.invariant(), DisplayText.clock(each.atNanos())));
    Stream<String> expectations =
        report.expectations().stream()
            .filter(ExpectationResult::failsTheRun)
            .map(
                each ->
                    (each.untested()
                            ? "Make this expectation testable: "
                            : "Find out why this expectation fails: ")
                        + each.what());
    return Stream.concat(violation, expectations).toList();
  }

  public static String status(ExpectationResult expectation) {
    if (expectation.untested()) {
      return "NOT TESTED";
    }
    return switch (expectation.scope()) {
      case NO_SEED -> "skipped";
      case SOME_SEED -> expectation.met() ? "met" : "not hit";
      case EVERY_SEED -> expectation.met() ? "met" : "NOT MET";
    };
  }

  public static String status(Criterion criterion) {
    return switch (criterion.judgement()) {
      case MET -> "met";
      case NOT_MET -> "NOT MET";
      case NOT_APPLICABLE -> "n/a";
    };
  }

  /** Measures with their units, without violation counts of zero. */
  public static Map<String, String> measures(Report report) {
    Map<String, String> shown = new LinkedHashMap<>();
    for (var each : report.measures().entrySet()) {
      if (!each.getKey().endsWith("-violations") || each.getValue().doubleValue() != 0) {
        shown.put(each.getKey(), Sentences.amount(each.getKey(), each.getValue()));
      }
    }
    return shown;
  }
}
