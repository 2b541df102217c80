package dev.skew.clustertest;

import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Says why a run has not passed, and what happened before. */
record FailureText(TestRun run) {

  private static final int MAX_EVENTS = 12;
  private static final int MAX_ERRORS = 3;
  private static final int MAX_DETAIL_LINES = 6;

  private static final String AFTER_PAUSE =
      """

      Pekko itself cannot prevent this: a node that resumes from a long pause runs its singletons
      and entities until it learns that it was removed. If your application copes with that, add
      withoutFaults("pause"), or tolerating("one-singleton").tolerating("one-entity").
      """;

  private static final String AFTER_OLD_READ =
      """

      A read has missed a write, which is either lost or not yet replicated. If your application
      allows stale reads, add tolerating("linearizability"). Only the last write of each key is
      then checked.
      """;

  String text() {
    Report report = run.report();
    boolean isUndecided =
        run.scriptFailure().isEmpty() && report.verdict() == Report.Verdict.UNDECIDED;
    return "Seed %d %s\n%s%s\nLast events:\n%s%s"
        .formatted(
            report.seed(),
            isUndecided ? "is undecided:" : "failed:",
            String.join("\n", reasons()).indent(2),
            advice(),
            lastEvents().indent(2),
            firstErrors());
  }

  private String advice() {
    if (isAfterPause()) {
      return AFTER_PAUSE;
    }
    boolean isOldRead =
        run.report().fatalViolations().stream()
            .anyMatch(each -> each.invariant().equals(Invariant.LINEARIZABILITY.label()));
    return isOldRead ? AFTER_OLD_READ : "";
  }

  /** Whether the run has stopped because a process that resumed has an actor of another node. */
  private boolean isAfterPause() {
    List<String> ofDuplicates =
        List.of(Invariant.ONE_SINGLETON.label(), Invariant.ONE_ENTITY.label());
    return run.report().fatalViolations().stream()
        .anyMatch(
            each ->
                ofDuplicates.contains(each.invariant())
                    && run.resumeNanos().contains(each.atNanos()));
  }

  /** A message without a serializer, for example, shows only in the log. */
  private String firstErrors() {
    String lines = run.errors().stream().limit(MAX_ERRORS).collect(Collectors.joining("\n"));
    return lines.isEmpty() ? "" : "\nFirst errors in the logs:\n" + lines.indent(2);
  }

  private List<String> reasons() {
    Report report = run.report();
    List<String> reasons = new ArrayList<>();
    run.scriptFailure()
        .ifPresent(failure -> reasons.add(at(failure.atNanos(), failure.thrown().toString())));
    report.fatalViolations().stream().map(FailureText::describe).forEach(reasons::add);
    if (reasons.isEmpty()) {
      report.expectations().stream()
          .filter(each -> each.failsTheRun() || each.undecided())
          .map(FailureText::describe)
          .forEach(reasons::add);
      report.invalidCommands().forEach(command -> reasons.add(command.describe()));
    }
    return reasons;
  }

  private static String describe(ViolationReport violation) {
    String detail =
        violation.detail().lines().limit(MAX_DETAIL_LINES).collect(Collectors.joining("\n  "));
    return at(violation.atNanos(), violation.invariant() + " is violated: " + detail);
  }

  private static String describe(ExpectationResult expectation) {
    String verdict = expectation.undecided() ? "cannot tell whether " : "not met: ";
    return verdict + expectation.what() + ": " + expectation.detail();
  }

  private String lastEvents() {
    long untilNanos =
        run.scriptFailure()
            .map(TestRun.ScriptFailure::atNanos)
            .or(
                () ->
                    run.report().fatalViolations().stream()
                        .map(ViolationReport::atNanos)
                        .findFirst())
            .orElse(Long.MAX_VALUE);
    List<TimelineEntry> events =
        run.report().timeline().stream()
            .filter(each -> each.atNanos() <= untilNanos && each.level() != Report.Level.VIOLATION)
            .toList();
    return events.isEmpty()
        ? "none"
        : events.stream()
            .skip(Math.max(0, events.size() - MAX_EVENTS))
            .map(each -> at(each.atNanos(), each.text()))
            .collect(Collectors.joining("\n"));
  }

  private static String at(long nanos, String text) {
    return DisplayText.clock(nanos).strip() + "  " + text.strip();
  }
}
