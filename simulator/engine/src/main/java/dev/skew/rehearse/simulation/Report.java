package dev.skew.rehearse.simulation;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a run.
 *
 * @param scenario the scenario's name
 * @param traceHash sixteen hexadecimal digits
 * @param virtualNanos when the run ended
 * @param events trace events recorded
 * @param queueEvents events that the queue ran: deliveries, timers, disks and CPUs
 * @param violationCount how many violations were detected
 * @param violations the first of them, in order
 * @param criteria the results of the five success criteria of a chaos experiment
 * @param measures sorted by name
 * @param timeline the notable events, in time order
 * @param model under which it ran
 * @param assumptions those of the scenario, on which the verdict rests
 * @param warnings why sampled traffic may have made the result wrong
 * @param refusals the first commands that were not executed, in time order
 * @param steps those of the scenario's story; empty if it has none
 */
public record Report(
    String scenario,
    long seed,
    Verdict verdict,
    String traceHash,
    long virtualNanos,
    long events,
    long queueEvents,
    List<ExpectationResult> expectations,
    long violationCount,
    List<ViolationReport> violations,
    List<Criterion> criteria,
    Map<String, Number> measures,
    List<TimelineEntry> timeline,
    Model model,
    List<String> assumptions,
    List<String> warnings,
    List<RefusedCommand> refusals,
    List<StepResult> steps) {

  public Report {
    steps = List.copyOf(steps);
    expectations = List.copyOf(expectations);
    violations = List.copyOf(violations);
    criteria = List.copyOf(criteria);
    measures = Collections.unmodifiableMap(new TreeMap<>(measures));
    timeline = List.copyOf(timeline);
    assumptions = List.copyOf(assumptions);
    warnings = List.copyOf(warnings);
    refusals = List.copyOf(refusals);
  }

  /** A report without warnings, refusals and steps. */
  public Report(
      String scenario,
      long seed,
      Verdict verdict,
      String traceHash,
      long virtualNanos,
      long events,
      long queueEvents,
      List<ExpectationResult> expectations,
      long violationCount,
      List<ViolationReport> violations,
      List<Criterion> criteria,
      Map<String, Number> measures,
      List<TimelineEntry> timeline,
      Model model,
      List<String> assumptions) {
    this(
        scenario,
        seed,
        verdict,
        traceHash,
        virtualNanos,
        events,
        queueEvents,
        expectations,
        violationCount,
        violations,
        criteria,
        measures,
        timeline,
        model,
        assumptions,
        List.of(),
        List.of(),
        List.of());
  }

  /** A report without assumptions. */
  public Report(
      String scenario,
      long seed,
      Verdict verdict,
      String traceHash,
      long virtualNanos,
      long events,
      long queueEvents,
      List<ExpectationResult> expectations,
      long violationCount,
      List<ViolationReport> violations,
      List<Criterion> criteria,
      Map<String, Number> measures,
      List<TimelineEntry> timeline,
      Model model) {
    this(
        scenario,
        seed,
        verdict,
        traceHash,
        virtualNanos,
        events,
        queueEvents,
        expectations,
        violationCount,
        violations,
        criteria,
        measures,
        timeline,
        model,
        List.of());
  }

  /** A report of a run under the default model. */
  public Report(
      String scenario,
      long seed,
      Verdict verdict,
      String traceHash,
      long virtualNanos,
      long events,
      long queueEvents,
      List<ExpectationResult> expectations,
      long violationCount,
      List<ViolationReport> violations,
      List<Criterion> criteria,
      Map<String, Number> measures,
      List<TimelineEntry> timeline) {
    this(
        scenario,
        seed,
        verdict,
        traceHash,
        virtualNanos,
        events,
        queueEvents,
        expectations,
        violationCount,
        violations,
        criteria,
        measures,
        timeline,
        Model.DEFAULT);
  }

  /** The verdict of a run in which no expectation has failed and no invariant is violated. */
  public static Verdict verdictWithoutFailure(
      Model model, List<ExpectationResult> expectations, List<RefusedCommand> refusals) {
    boolean isUndecided =
        expectations.stream().anyMatch(ExpectationResult::undecided)
            || refusals.stream().anyMatch(RefusedCommand::invalid);
    return isUndecided && ModelFeature.UNDECIDED_VERDICT.isIn(model)
        ? Verdict.UNDECIDED
        : Verdict.PASSED;
  }

  /** The same report with other refusals, and the verdict that follows from them. */
  public Report withRefusals(List<RefusedCommand> others) {
    return new Report(
        scenario,
        seed,
        verdict == Verdict.FAILED ? verdict : verdictWithoutFailure(model, expectations, others),
        traceHash,
        virtualNanos,
        events,
        queueEvents,
        expectations,
        violationCount,
        violations,
        criteria,
        measures,
        timeline,
        model,
        assumptions,
        warnings,
        others,
        steps);
  }

  public List<ExpectationResult> undecidedExpectations() {
    return expectations.stream().filter(ExpectationResult::undecided).toList();
  }

  /** The listed violations that have failed the run. */
  public List<ViolationReport> fatalViolations() {
    return violations.stream().filter(each -> !each.allowed()).toList();
  }

  public List<RefusedCommand> invalidCommands() {
    return refusals.stream().filter(RefusedCommand::invalid).toList();
  }

  /** Whether the run met its scenario's expectations. */
  public enum Verdict {
    PASSED,
    FAILED,
    /** Nothing has failed, but an expectation is undecided or a command was invalid. */
    UNDECIDED
  }

  /**
   * The result of one expectation.
   *
   * @param what a human-readable description
   * @param detail the value found, and when
   * @param untested whether the run could not exercise it, in which case it is not met
   * @param inapplicable whether it is undecided because there was nothing to measure, and not
   *     because the run stopped early
   */
  public record ExpectationResult(
      String what,
      boolean met,
      String detail,
      Scope scope,
      boolean untested,
      boolean inapplicable) {

    private static final String NOT_TESTED = "not tested: ";

    public ExpectationResult(
        String what, boolean met, String detail, Scope scope, boolean untested) {
      this(what, met, detail, scope, untested, false);
    }

    public ExpectationResult(String what, boolean met, String detail, Scope scope) {
      this(what, met, detail, scope, false);
    }

    public static ExpectationResult notTested(String what, String reason, Scope scope) {
      return new ExpectationResult(what, false, NOT_TESTED + reason, scope, true);
    }

    /** The result of an expectation whose measure or invariant does not apply. */
    public static ExpectationResult inapplicable(String what, String reason) {
      return new ExpectationResult(what, false, reason, Scope.NO_SEED, false, true);
    }

    /** The detail, for output that shows the status separately. */
    public String reason() {
      return detail.startsWith(NOT_TESTED) ? detail.substring(NOT_TESTED.length()) : detail;
    }

    /** Whether it does not apply, or the run stopped before the result was certain. */
    public boolean undecided() {
      return scope == Scope.NO_SEED;
    }

    /** Whether this result alone fails the run. */
    public boolean failsTheRun() {
      return untested ? scope != Scope.NO_SEED : !met && scope == Scope.EVERY_SEED;
    }
  }

  /** In how many runs of a sweep an expectation has to be met. */
  public enum Scope implements Keyword {
    /** In each of them. */
    EVERY_SEED,
    /** In at least one, to show that a failure is possible. */
    SOME_SEED,
    /** In none, because the expectation is undecided. */
    NO_SEED
  }

  /**
   * An invariant violation found by a checker.
   *
   * @param lastEvents the trace events before it, oldest first; empty unless it stopped the run
   * @param allowed whether it does not fail the run, as when the scenario leaves the invariant open
   */
  public record ViolationReport(
      long atNanos, String invariant, String detail, List<String> lastEvents, boolean allowed) {

    public ViolationReport {
      lastEvents = List.copyOf(lastEvents);
    }

    /** A violation that fails the run. */
    public ViolationReport(long atNanos, String invariant, String detail, List<String> lastEvents) {
      this(atNanos, invariant, detail, lastEvents, false);
    }
  }

  /** A human-readable timeline line. */
  public record TimelineEntry(long atNanos, Level level, String text) {}

  /** The type of a timeline entry. */
  public enum Level {
    /** Informational, such as a won election. */
    NOTE,
    /** The scenario or the operator injected a fault. */
    FAULT,
    /** The scenario or the operator repaired a fault. */
    HEAL,
    /** An invariant was violated. */
    VIOLATION
  }
}
