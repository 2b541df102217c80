package dev.skew.serve.result;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.observe.lint.Finding;
import dev.skew.rehearse.monitor.ProfileProposal;
import dev.skew.rehearse.tune.FaultResponse;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.Requirement;
import dev.skew.rehearse.tune.TuningJson;
import dev.skew.rehearse.tune.UntestedRule;
import java.io.IOException;
import java.util.List;

/** The JSON form of a {@link TuneReport}. */
final class TuneReportJson {

  private final JsonGenerator json;

  private TuneReportJson(JsonGenerator json) {
    this.json = json;
  }

  private interface Fields<T> {
    void write(T value) throws IOException;
  }

  static void write(JsonGenerator json, TuneReport report) throws IOException {
    new TuneReportJson(json).write(report);
  }

  private void write(TuneReport report) throws IOException {
    json.writeStringField("file", report.file());
    objects("findings", report.findings(), this::finding);
    TuningJson.write(json, report.tuning());
    objects("required", report.judged(), this::requirement);
    objects("matrix", report.matrix(), this::row);
    objects("untested", report.untested(), this::untested);
    if (report.plan().isPresent()) {
      objects("plan", report.plan().get().scenarios(), this::scenario);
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

  private void finding(Finding finding) throws IOException {
    json.writeStringField("check", finding.check());
    json.writeStringField("problem", finding.problem().toString());
    json.writeStringField("better", finding.better());
  }

  private void requirement(Requirement.Judged result) throws IOException {
    json.writeStringField("what", result.what());
    json.writeBooleanField("met", result.isMet());
    json.writeStringField("found", result.found());
    json.writeStringField("status", result.status().label());
    TuningJson.strings(json, "reasons", result.reasons());
  }

  private void row(FaultResponse row) throws IOException {
    json.writeStringField("fault", row.fault().label());
    json.writeStringField("outcome", row.level().label());
    objects(
        "alerts",
        row.alerts(),
        cell -> {
          json.writeStringField("rule", cell.rule());
          json.writeStringField("outcome", cell.level().label());
          json.writeNumberField("found", cell.found().times());
          json.writeNumberField("of", cell.found().of());
          json.writeNumberField("seconds", cell.seconds());
        });
  }

  private void untested(UntestedRule rule) throws IOException {
    json.writeStringField("rule", rule.rule());
    json.writeStringField("cause", rule.cause().label());
    json.writeStringField("reason", rule.reason());
  }

  private void scenario(PlannedScenario scenario) throws IOException {
    json.writeStringField("name", scenario.name());
    json.writeNumberField("durationSeconds", scenario.timing().durationMillis() / 1000);
    json.writeNumberField("faultSeconds", scenario.timing().faultMillis() / 1000);
    json.writeStringField("text", scenario.text());
    objects(
        "faults",
        scenario.faults(),
        fault -> {
          json.writeStringField("name", fault.name());
          json.writeStringField("description", fault.description());
        });
  }

  private <T> void objects(String field, List<T> values, Fields<T> fields) throws IOException {
    json.writeArrayFieldStart(field);
    for (T value : values) {
      json.writeStartObject();
      fields.write(value);
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
