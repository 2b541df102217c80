package dev.skew.runs.result;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.whatif.Branch;
import dev.skew.rehearse.whatif.ComparisonJson;
import dev.skew.rehearse.whatif.RunComparison;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes a run as JSON: verdict, expectations, criteria, measures, alerts and pages. */
public final class RunJson {

  private RunJson() {}

  /** Writes the fields of a run into the current object. */
  public static void write(JsonObject json, FinishedRun run) {
    write(json, run.report(), run.alerts());
    AlertJson.writeUndelivered(json, run);
    json.put("wallSeconds", JsonNumbers.roundedSeconds(run.wallNanos()));
  }

  /** Writes the same fields without the undelivered alerts and the wall time. */
  public static void write(JsonObject json, Report report, AlertHistory alerts) {
    json.put("scenario", report.scenario())
        .put("seed", report.seed())
        .put("model", report.model().number())
        .putLowerCase("verdict", report.verdict())
        .put("traceHash", report.traceHash())
        .putSeconds("virtualSeconds", report.virtualNanos())
        .put("events", report.events())
        .put("queueEvents", report.queueEvents())
        .putUnlessEmpty("assumptions", report.assumptions())
        .putUnlessEmpty("warnings", report.warnings())
        .putObjects("expectations", report.expectations(), RunJson::expectation)
        .putObjects("violations", report.violations(), RunJson::violation);
    json.putUnlessEmpty("undecided", undecided(report));
    if (report.hasCheckedNothing()) {
      json.put("checked", false);
    }
    json.putUnlessEmpty("steps", report.steps().stream().map(StepJson::of).toList());
    if (!report.refusals().isEmpty()) {
      json.putObjects("refusals", report.refusals(), RunJson::refusal);
    }
    JsonObject criteria = json.putObject("criteria");
    report.criteria().forEach(each -> criterion(criteria.putObject(each.name()), each));
    numbers(json.putObject("measures"), report.measures());
    AlertJson.write(json, alerts);
  }

  /** What keeps the run from being conclusive, also if its frozen model lets it pass. */
  private static List<String> undecided(Report report) {
    return Stream.concat(
            report.undecidedExpectations().stream().map(ExpectationResult::what),
            report.invalidCommands().stream().map(RefusedCommand::describe))
        .toList();
  }

  static void refusal(JsonObject json, RefusedCommand refusal) {
    json.putSeconds("at", refusal.atNanos())
        .put("command", refusal.command())
        .put("reason", refusal.reason())
        .put("invalid", refusal.invalid());
  }

  private static void criterion(JsonObject json, Criterion criterion) {
    Judgement judgement = criterion.judgement();
    json.put("met", judgement == Judgement.NOT_APPLICABLE ? null : judgement == Judgement.MET)
        .put("detail", criterion.detail())
        .putUnlessEmpty("remedy", criterion.remedy());
    numbers(json, criterion.figures());
  }

  private static void numbers(JsonObject json, Map<String, Number> numbers) {
    numbers.forEach((name, value) -> json.put(name, JsonNumbers.finite(value)));
  }

  /** Writes the field that holds the timeline. */
  public static void timeline(JsonObject json, Report report) {
    json.putObjects(
        "timeline",
        report.timeline(),
        (out, entry) ->
            out.putSeconds("at", entry.atNanos())
                .putLowerCase("level", entry.level())
                .put("text", entry.text()));
  }

  private static void expectation(JsonObject json, ExpectationResult expectation) {
    json.put("what", expectation.what()).put("met", expectation.met());
    if (expectation.untested()) {
      json.put("tested", false);
    }
    if (expectation.undecided()) {
      json.put("decided", false);
    }
    json.put("detail", expectation.detail()).put("seeds", expectation.scope().label());
    if (expectation.undecided() || expectation.untested()) {
      json.put("remedy", expectation.result().remedy());
    }
  }

  private static void violation(JsonObject json, ViolationReport violation) {
    json.putSeconds("at", violation.atNanos())
        .put("invariant", violation.invariant())
        .put("detail", violation.detail())
        .put("allowed", violation.allowed());
  }

  /** Writes the differences between a baseline and its branch, and both runs. */
  public static void comparison(JsonObject json, RunComparison comparison) {
    ComparisonJson.write(json, comparison);
    json.putObjects("refusals", comparison.refusals(), RunJson::refusal);
    writeBranch(json.putObject("base"), comparison.base());
    writeBranch(json.putObject("forked"), comparison.forked());
  }

  private static void writeBranch(JsonObject json, Branch branch) {
    write(json, branch.report(), branch.alerts());
    timeline(json, branch.report());
  }
}
