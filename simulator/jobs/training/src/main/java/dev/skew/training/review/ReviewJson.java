package dev.skew.training.review;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.whatif.MeasureDifference;
import java.math.BigDecimal;
import java.util.OptionalLong;

/** Writes a review as JSON. Times are in seconds since the start of the run. */
public final class ReviewJson {

  private ReviewJson() {}

  /** One object, followed by a line feed. */
  public static String of(Review review) {
    return JsonText.indented(JsonObject.of(review, ReviewJson::write));
  }

  /** Writes the fields of one object: those of the score, and those of the debrief. */
  public static void write(JsonObject json, Review review) {
    json.put("scenario", review.report().scenario())
        .put("seed", review.report().seed())
        .put("traceHash", review.report().traceHash());
    review.lead().writeTo(json.putObject("lead"));
    ScoreJson.write(json, review.score());
    json.put("explanation", review.explanation())
        .putUnlessEmpty("assumptions", review.report().assumptions())
        .putObjects("path", review.path(), ReviewJson::writeStep)
        .putObjects("reference", review.reference(), ReviewJson::writeStep);
    json.putObjects(
        "signs",
        review.signals(),
        (out, each) -> {
          out.put("entry", each.fault().entry());
          OptionalLong at = each.atNanos();
          out.put("at", at.isPresent() ? seconds(at.getAsLong()) : null)
              .put("alert", each.alert())
              .put("look", each.fault().where());
        });
    json.putObjects("acts", review.impacts(), ReviewJson::writeImpact);
    json.putObjects(
        "criteria",
        review.report().criteria(),
        (out, each) ->
            out.put("name", each.name())
                .putLowerCase("judgement", each.judgement())
                .put("detail", each.detail()));
    json.putObjects(
        "timeline",
        review.timeline(),
        (out, each) ->
            out.put("at", seconds(each.atNanos()))
                .put("source", each.source().label())
                .put("text", each.text()));
  }

  private static void writeStep(JsonObject json, ShellLine step) {
    json.put("at", seconds(step.atNanos())).put("who", step.who()).put("command", step.line());
  }

  /** Writes how the drill would have ended without an action. */
  private static void writeImpact(JsonObject json, ActionImpact impact) {
    json.put("at", seconds(impact.action().atNanos())).put("command", impact.action().line());
    json.putObjects(
        "medals",
        impact.medals(),
        (out, each) -> {
          out.put("for", each.category());
          writeGrade(out, "with", each.with());
          writeGrade(out, "without", each.without());
        });
    JsonObject measures = json.putObject("measures");
    for (MeasureDifference each : impact.measures()) {
      measures
          .putObject(each.name())
          .putFinite("with", each.base())
          .putFinite("without", each.forked());
    }
  }

  private static void writeGrade(JsonObject json, String field, Grade grade) {
    json.putObject(field).put("medal", grade.medal().label()).put("evidence", grade.evidence());
  }

  private static BigDecimal seconds(long nanos) {
    return BigDecimal.valueOf(nanos / SimTime.MILLISECOND, 3).stripTrailingZeros();
  }
}
