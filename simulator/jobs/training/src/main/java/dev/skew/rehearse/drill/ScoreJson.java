package dev.skew.rehearse.drill;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.simulation.Omission;
import java.util.List;

/** Writes a score as JSON. Times are in seconds since the start of the run, or null for never. */
public final class ScoreJson {

  private ScoreJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, Score score) {
    json.put("medal", score.medal().label()).put("assisted", score.isAssisted());
    json.putObjects(
        "faults",
        score.faults(),
        (out, each) -> {
          writeFault(out, each.fault());
          writeGrade(out.putObject("detection"), each.detection());
          writeGrade(out.putObject("resolution"), each.resolution());
          out.put("ending", each.ending().kind().label())
              .putUnlessEmpty("remaining", each.ending().remaining())
              .putUnlessEmpty("repair", each.ending().repair());
        });
    json.putObject("calm", score.noFaultDiagnosis(), ScoreJson::writeGrade)
        .putObject("dataLoss", score.dataLoss(), ScoreJson::writeGrade);
    score.outcome().ifPresent(outcome -> writeOutcome(json, outcome));
    json.putObjects(
        "claims",
        score.claims(),
        (out, each) ->
            out.putRounded("at", each.claim().atNanos() / 1e9)
                .put("who", each.claim().who())
                .put("claim", each.claim().line())
                .put("right", each.isCorrect())
                .putUnlessEmpty("explanation", each.explanation()));
    json.putObjects(
        "hints",
        score.hints(),
        (out, each) ->
            out.putRounded("at", each.request().atNanos() / 1e9)
                .put("who", each.request().who())
                .put("text", each.text()));
    Communication told = score.communication();
    told.affectedNanos().ifPresent(at -> json.putRounded("usersAffected", at / 1e9));
    told.summary().ifPresent(text -> json.put("usersTold", text));
    told.writeRemarks(json);
    if (told.gaveFalseAllClear()) {
      json.put("falseAllClear", true);
    }
    told.verdict().ifPresent(each -> json.put("updateVerdict", each.label()));
    json.putUnlessEmpty("stakeholderNotes", told.stakeholderNotes());
  }

  private static void writeOutcome(JsonObject json, DrillOutcome outcome) {
    json.put("exercise", outcome.exercise().label())
        .put("resolved", outcome.isResolved())
        .putRounded("timeToMitigate", outcome.mitigateSeconds())
        .putRounded("timeToResolve", outcome.resolveSeconds())
        .put("remaining", outcome.remaining());
    outcome
        .paging()
        .ifPresent(
            each ->
                json.putRounded("timeToPage", each.seconds())
                    .put("pagedBy", each.alert().isEmpty() ? null : each.alert()));
    outcome.lostWrites().ifPresent(each -> writeLostWrites(json.putObject("lostWrites"), each));
    if (!outcome.omissions().isEmpty()) {
      json.putObjects("omissions", outcome.omissions(), ScoreJson::writeOmission);
    }
    Harm harm = outcome.harm();
    writeGrade(json.putObject("harm"), harm.mark())
        .put("failedRequests", harm.failedRequests())
        .put("lostWrites", harm.lostWrites())
        .put("restarts", harm.restarts())
        .put("wrongEscalations", harm.wrongEscalations())
        .put("unneededChanges", harm.unneededChanges())
        .put("damage", harm.damage());
  }

  public static void writeOmission(JsonObject json, Omission omission) {
    json.put("kind", omission.kind().label())
        .put("entry", omission.entry())
        .putRounded("at", omission.atNanos() / 1e9)
        .put("text", omission.text())
        .put("command", omission.command());
  }

  private static void writeLostWrites(JsonObject json, LostWrites lost) {
    json.put("total", lost.total())
        .put("counted", lost.counted())
        .putObjects(
            "reasons",
            List.copyOf(lost.byReason().keySet()),
            (out, reason) ->
                out.put("reason", reason.label())
                    .put("writes", lost.count(reason))
                    .put("counts", reason.counts()));
  }

  private static void writeFault(JsonObject json, HiddenFault fault) {
    json.put("entry", fault.entry())
        .put("class", fault.what().label())
        .put("command", fault.command())
        .put("nodes", fault.nodes())
        .putRounded("began", fault.startNanos() / 1e9)
        .putRounded("resolved", fault.isResolved() ? fault.resolvedNanos() / 1e9 : null);
  }

  private static JsonObject writeGrade(JsonObject json, Grade grade) {
    return json.put("medal", grade.medal().label())
        .putRounded("value", grade.value())
        .put("evidence", grade.evidence());
  }
}
