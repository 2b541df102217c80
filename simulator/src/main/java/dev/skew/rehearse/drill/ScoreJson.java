package dev.skew.rehearse.drill;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.util.Optional;

/** Writes a score as JSON. Times are in seconds since the start of the run, or null for never. */
public final class ScoreJson {

  private ScoreJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonGenerator json, Score score) throws IOException {
    json.writeStringField("medal", score.medal().label());
    json.writeArrayFieldStart("faults");
    for (Score.FaultScore each : score.faults()) {
      json.writeStartObject();
      writeFault(json, each.fault());
      writeGrade(json, "detection", Optional.of(each.detection()));
      writeGrade(json, "resolution", Optional.of(each.resolution()));
      json.writeEndObject();
    }
    json.writeEndArray();
    writeGrade(json, "calm", score.noFaultDiagnosis());
    writeGrade(json, "dataLoss", score.dataLoss());
    if (score.outcome().isPresent()) {
      writeOutcome(json, score.outcome().get());
    }
    json.writeArrayFieldStart("claims");
    for (Score.CheckedClaim each : score.claims()) {
      json.writeStartObject();
      JsonText.number(json, "at", each.claim().atNanos() / 1e9);
      json.writeStringField("who", each.claim().who());
      json.writeStringField("claim", each.claim().line());
      json.writeBooleanField("right", each.isCorrect());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("hints");
    for (Hints.Hint each : score.hints()) {
      json.writeStartObject();
      JsonText.number(json, "at", each.request().atNanos() / 1e9);
      json.writeStringField("who", each.request().who());
      json.writeStringField("text", each.text());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeOutcome(JsonGenerator json, DrillOutcome outcome) throws IOException {
    json.writeStringField("exercise", outcome.exercise().label());
    json.writeBooleanField("resolved", outcome.isResolved());
    JsonText.number(json, "timeToMitigate", outcome.mitigateSeconds());
    JsonText.number(json, "timeToResolve", outcome.resolveSeconds());
    JsonText.strings(json, "remaining", outcome.remaining());
    Harm harm = outcome.harm();
    json.writeObjectFieldStart("harm");
    writeGradeFields(json, harm.mark());
    json.writeNumberField("failedRequests", harm.failedRequests());
    json.writeNumberField("lostWrites", harm.lostWrites());
    JsonText.strings(json, "restarts", harm.restarts());
    JsonText.strings(json, "wrongEscalations", harm.wrongEscalations());
    JsonText.strings(json, "unneededChanges", harm.unneededChanges());
    json.writeEndObject();
  }

  private static void writeFault(JsonGenerator json, HiddenFault fault) throws IOException {
    json.writeStringField("entry", fault.entry());
    json.writeStringField("class", fault.what().label());
    json.writeStringField("command", fault.command());
    JsonText.strings(json, "nodes", fault.nodes());
    JsonText.number(json, "began", fault.startNanos() / 1e9);
    JsonText.number(
        json,
        "resolved",
        fault.isResolved() ? fault.resolvedNanos() / 1e9 : Double.POSITIVE_INFINITY);
  }

  private static void writeGrade(JsonGenerator json, String field, Optional<Grade> grade)
      throws IOException {
    if (grade.isEmpty()) {
      json.writeNullField(field);
      return;
    }
    json.writeObjectFieldStart(field);
    writeGradeFields(json, grade.get());
    json.writeEndObject();
  }

  private static void writeGradeFields(JsonGenerator json, Grade grade) throws IOException {
    json.writeStringField("medal", grade.medal().label());
    JsonText.number(json, "value", grade.value());
    json.writeStringField("evidence", grade.evidence());
  }
}
