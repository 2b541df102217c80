package dev.skew.alerts.report;

import dev.skew.judge.gate.Requirement;
import dev.skew.kernel.text.JsonObject;
import dev.skew.map.plan.UntestedRule;
import dev.skew.rehearse.adopt.ProfileProposal;
import dev.skew.rehearse.tune.PlannedScenario;

/** The JSON form of a {@link TuneReport}. */
final class TuneReportJson {

  private TuneReportJson() {}

  static void write(JsonObject json, TuneReport report) {
    json.put("file", report.file())
        .put("summary", TuneSummary.of(report))
        .put("changes", TuneRecommendations.text(report))
        .put("confirmingProfile", TuneReport.confirmingProfile(report.assumed()))
        .putObjects("assumed", report.assumed(), CheckedRules::assumption);
    report.filesUsed().writeTo(json);
    CheckedRules.writeFindings(json, report.findings());
    report.wiring().ifPresent(each -> each.writeTo(json));
    TuningJson.write(json, report.tuning(), report.changes());
    json.putObjects("required", report.gateResults(), TuneReportJson::requirement)
        .putObjects("matrix", report.matrix(), TuneReportJson::row)
        .putObjects("untested", report.untested(), TuneReportJson::untested);
    if (report.plan().isPresent()) {
      json.putObjects("plan", report.plan().get().scenarios(), TuneReportJson::scenario);
    }
    report
        .tuning()
        .map()
        .ifPresent(
            map ->
                new MapJson(map, report.commands()).write(json.putObject("map"), report.tuning()));
    if (report.proposal().isPresent()) {
      ProfileProposal proposal = report.proposal().get();
      json.putObject("proposedProfile")
          .put("name", proposal.builtIn().orElse(null))
          .put("text", proposal.builtIn().isPresent() ? null : proposal.yaml())
          .put("testable", proposal.testable());
    }
  }

  private static void requirement(JsonObject json, Requirement.RequirementResult result) {
    json.put("what", result.subject())
        .put("met", result.isMet())
        .put("found", result.measured())
        .put("status", result.status().label())
        .put("reasons", result.reasons());
  }

  private static void row(JsonObject json, FaultResponse row) {
    json.put("fault", row.fault().label())
        .put("group", row.group())
        .put("outcome", row.level().label())
        .putObjects("alerts", row.alerts(), TuneReportJson::cell);
  }

  private static void cell(JsonObject json, FaultResponse.Cell cell) {
    json.put("rule", cell.rule())
        .put("outcome", cell.level().label())
        .put("found", cell.found().detectedCount())
        .put("of", cell.found().total())
        .put("seconds", cell.seconds());
  }

  private static void untested(JsonObject json, UntestedRule rule) {
    json.put("rule", rule.rule()).put("cause", rule.cause().label()).put("reason", rule.reason());
  }

  static void scenario(JsonObject json, PlannedScenario scenario) {
    json.put("name", scenario.name())
        .put("durationSeconds", scenario.timing().durationMillis() / 1000)
        .put("faultSeconds", scenario.timing().faultMillis() / 1000)
        .put("text", scenario.text());
    json.putObjects(
        "faults",
        scenario.faults(),
        (fields, fault) ->
            fields.put("name", fault.name()).put("description", fault.description()));
  }
}
