package dev.skew.rehearse.review;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.whatif.MeasureDifference;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Writes a review as JSON. Times are in seconds since the start of the run. */
public final class ReviewJson {

  private ReviewJson() {}

  /** One object, followed by a line feed. */
  public static String of(Review review) {
    return JsonText.of(
        json -> {
          json.useDefaultPrettyPrinter();
          JsonText.object(json, fields -> write(fields, review));
          json.writeRaw('\n');
        });
  }

  /** Writes the fields of one object: those of the score, and those of the debrief. */
  public static void write(JsonGenerator json, Review review) throws IOException {
    json.writeStringField("scenario", review.report().scenario());
    json.writeNumberField("seed", review.report().seed());
    json.writeStringField("traceHash", review.report().traceHash());
    ScoreJson.write(json, review.score());
    JsonText.strings(json, "explanation", review.explanation());
    JsonText.objects(json, "path", review.path(), ReviewJson::writeStep);
    JsonText.objects(json, "reference", review.reference(), ReviewJson::writeStep);
    json.writeArrayFieldStart("signs");
    for (EarliestSignal each : review.signals()) {
      json.writeStartObject();
      json.writeStringField("entry", each.fault().entry());
      OptionalLong at = each.atNanos();
      json.writeNumberField("at", at.isPresent() ? seconds(at.getAsLong()) : null);
      json.writeStringField("alert", each.alert());
      json.writeStringField("look", each.fault().where());
      json.writeEndObject();
    }
    json.writeEndArray();
    JsonText.objects(json, "acts", review.impacts(), ReviewJson::writeImpact);
    json.writeArrayFieldStart("criteria");
    for (Criterion each : review.report().criteria()) {
      json.writeStartObject();
      json.writeStringField("name", each.name());
      json.writeStringField("judgement", each.judgement().name().toLowerCase(Locale.ROOT));
      json.writeStringField("detail", each.detail());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("timeline");
    for (Review.Event each : review.timeline()) {
      json.writeStartObject();
      json.writeNumberField("at", seconds(each.atNanos()));
      json.writeStringField("source", each.source().label());
      json.writeStringField("text", each.text());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeStep(JsonGenerator json, ShellLine step) throws IOException {
    json.writeNumberField("at", seconds(step.atNanos()));
    json.writeStringField("who", step.who());
    json.writeStringField("command", step.line());
  }

  /** Writes how the drill would have ended without an action. */
  private static void writeImpact(JsonGenerator json, ActionImpact impact) throws IOException {
    json.writeNumberField("at", seconds(impact.action().atNanos()));
    json.writeStringField("command", impact.action().line());
    json.writeArrayFieldStart("medals");
    for (ActionImpact.Difference each : impact.medals()) {
      json.writeStartObject();
      json.writeStringField("for", each.category());
      writeGrade(json, "with", each.with());
      writeGrade(json, "without", each.without());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeObjectFieldStart("measures");
    for (MeasureDifference each : impact.measures()) {
      json.writeObjectFieldStart(each.name());
      writeNumber(json, "with", each.base());
      writeNumber(json, "without", each.forked());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  private static void writeGrade(JsonGenerator json, String field, Grade grade) throws IOException {
    json.writeObjectFieldStart(field);
    json.writeStringField("medal", grade.medal().label());
    json.writeStringField("evidence", grade.evidence());
    json.writeEndObject();
  }

  private static void writeNumber(JsonGenerator json, String field, @Nullable Number value)
      throws IOException {
    if (value == null || !Double.isFinite(value.doubleValue())) {
      json.writeNullField(field);
    } else {
      json.writeNumberField(field, value.doubleValue());
    }
  }

  private static BigDecimal seconds(long nanos) {
    return BigDecimal.valueOf(nanos / SimTime.MILLISECOND, 3).stripTrailingZeros();
  }
}
