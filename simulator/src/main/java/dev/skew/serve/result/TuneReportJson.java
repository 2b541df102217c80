package dev.skew.serve.result;

import static dev.skew.kernel.text.JsonText.objects;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.monitor.ProfileProposal;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.advice.UntestedRule;
import dev.skew.rehearse.tune.report.FaultResponse;
import dev.skew.rehearse.tune.report.Requirement;
import dev.skew.rehearse.tune.report.TuningJson;
import java.io.IOException;

/** The JSON form of a {@link TuneReport}. */
final class TuneReportJson {

  private TuneReportJson() {}

  static void write(JsonGenerator json, TuneReport report) throws IOException {
    json.writeStringField("file", report.file());
    CheckedRules.writeFindings(json, report.findings());
    TuningJson.write(json, report.tuning());
    objects(json, "required", report.gateResults(), TuneReportJson::requirement);
    objects(json, "matrix", report.matrix(), TuneReportJson::row);
    objects(json, "untested", report.untested(), TuneReportJson::untested);
    if (report.plan().isPresent()) {
      objects(json, "plan", report.plan().get().scenarios(), TuneReportJson::scenario);
    }
    if (report.proposal().isPresent()) {
      ProfileProposal proposal = report.proposal().get();
      json.writeObjectFieldStart("proposedProfile");
      json.writeStringField("name", proposal.builtIn().orElse(null));
      json.writeStringField("text", proposal.builtIn().isPresent() ? null : proposal.yaml());
      json.writeNumberField("testable", proposal.testable());
      json.writeEndObject();
    }
  }

  private static void requirement(JsonGenerator json, Requirement.RequirementResult result)
      throws IOException {
    json.writeStringField("what", result.subject());
    json.writeBooleanField("met", result.isMet());
    json.writeStringField("found", result.measured());
    json.writeStringField("status", result.status().label());
    JsonText.strings(json, "reasons", result.reasons());
  }

  private static void row(JsonGenerator json, FaultResponse row) throws IOException {
    json.writeStringField("fault", row.fault().label());
    json.writeStringField("outcome", row.level().label());
    objects(json, "alerts", row.alerts(), TuneReportJson::cell);
  }

  private static void cell(JsonGenerator json, FaultResponse.Cell cell) throws IOException {
    json.writeStringField("rule", cell.rule());
    json.writeStringField("outcome", cell.level().label());
    json.writeNumberField("found", cell.found().detectedCount());
    json.writeNumberField("of", cell.found().total());
    json.writeNumberField("seconds", cell.seconds());
  }

  private static void untested(JsonGenerator json, UntestedRule rule) throws IOException {
    json.writeStringField("rule", rule.rule());
    json.writeStringField("cause", rule.cause().label());
    json.writeStringField("reason", rule.reason());
  }

  private static void scenario(JsonGenerator json, PlannedScenario scenario) throws IOException {
    json.writeStringField("name", scenario.name());
    json.writeNumberField("durationSeconds", scenario.timing().durationMillis() / 1000);
    json.writeNumberField("faultSeconds", scenario.timing().faultMillis() / 1000);
    json.writeStringField("text", scenario.text());
    objects(
        json,
        "faults",
        scenario.faults(),
        (fields, fault) -> {
          fields.writeStringField("name", fault.name());
          fields.writeStringField("description", fault.description());
        });
  }
}
