package dev.skew.serve.result;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.whatif.Branch;
import dev.skew.rehearse.whatif.ComparisonJson;
import dev.skew.rehearse.whatif.RunComparison;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/** Writes a run as JSON: verdict, expectations, criteria, measures, alerts and pages. */
public final class RunJson {

  private RunJson() {}

  /** Writes the fields of a run into the current object. */
  public static void write(JsonGenerator json, FinishedRun run) throws IOException {
    write(json, run.report(), run.alerts());
    json.writeNumberField("wallSeconds", JsonNumbers.roundedSeconds(run.wallNanos()));
  }

  /** Writes the same fields without the wall time. */
  public static void write(JsonGenerator json, Report report, AlertHistory alerts)
      throws IOException {
    json.writeStringField("scenario", report.scenario());
    json.writeNumberField("seed", report.seed());
    json.writeNumberField("model", report.model().number());
    json.writeStringField("verdict", report.verdict().name().toLowerCase(Locale.ROOT));
    json.writeStringField("traceHash", report.traceHash());
    json.writeNumberField("virtualSeconds", JsonNumbers.seconds(report.virtualNanos()));
    json.writeNumberField("events", report.events());
    json.writeNumberField("queueEvents", report.queueEvents());
    JsonText.objects(json, "expectations", report.expectations(), RunJson::expectation);
    JsonText.objects(json, "violations", report.violations(), RunJson::violation);
    criteria(json, report);
    json.writeObjectFieldStart("measures");
    numbers(json, report.measures());
    json.writeEndObject();
    AlertJson.write(json, alerts);
  }

  private static void criteria(JsonGenerator json, Report report) throws IOException {
    json.writeObjectFieldStart("criteria");
    for (Criterion criterion : report.criteria()) {
      json.writeObjectFieldStart(criterion.name());
      json.writeFieldName("met");
      switch (criterion.judgement()) {
        case MET -> json.writeBoolean(true);
        case NOT_MET -> json.writeBoolean(false);
        case NOT_APPLICABLE -> json.writeNull();
      }
      json.writeStringField("detail", criterion.detail());
      numbers(json, criterion.figures());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  private static void numbers(JsonGenerator json, Map<String, Number> numbers) throws IOException {
    for (Map.Entry<String, Number> number : numbers.entrySet()) {
      boolean isFinite = Double.isFinite(number.getValue().doubleValue());
      json.writeNumberField(
          number.getKey(), isFinite ? JsonNumbers.number(number.getValue()) : null);
    }
  }

  /** Writes the field that holds the timeline. */
  public static void timeline(JsonGenerator json, Report report) throws IOException {
    json.writeArrayFieldStart("timeline");
    for (TimelineEntry entry : report.timeline()) {
      json.writeStartObject();
      json.writeNumberField("at", JsonNumbers.seconds(entry.atNanos()));
      json.writeStringField("level", entry.level().name().toLowerCase(Locale.ROOT));
      json.writeStringField("text", entry.text());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void expectation(JsonGenerator json, ExpectationResult expectation)
      throws IOException {
    json.writeStringField("what", expectation.what());
    json.writeBooleanField("met", expectation.met());
    if (expectation.untested()) {
      json.writeBooleanField("tested", false);
    }
    json.writeStringField("detail", expectation.detail());
    json.writeStringField("seeds", expectation.scope().label());
  }

  private static void violation(JsonGenerator json, ViolationReport violation) throws IOException {
    json.writeNumberField("at", JsonNumbers.seconds(violation.atNanos()));
    json.writeStringField("invariant", violation.invariant());
    json.writeStringField("detail", violation.detail());
  }

  /** Writes the differences between a baseline and its branch, and both runs. */
  public static void comparison(JsonGenerator json, RunComparison comparison) throws IOException {
    ComparisonJson.write(json, comparison);
    writeBranch(json, "base", comparison.base());
    writeBranch(json, "forked", comparison.forked());
  }

  private static void writeBranch(JsonGenerator json, String field, Branch branch)
      throws IOException {
    json.writeObjectFieldStart(field);
    write(json, branch.report(), branch.alerts());
    timeline(json, branch.report());
    json.writeEndObject();
  }
}
