package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.Communication;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.RecordedResponses;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.progress.Briefing;
import java.util.List;
import java.util.OptionalLong;

/** What responders may know about their drill. It does not tell whether a claim is correct. */
final class DrillStatus {

  private DrillStatus() {}

  static void write(
      JsonObject json, SandboxRun run, SandboxDefinition plan, ResponderActivity activity) {
    Scenario scenario = run.request().scenario();
    DrillLog log = SandboxDrill.logOf(run, plan, activity);
    writeCourse(json, plan, log, run);
    new Communication(OptionalLong.empty(), log.remarks()).writeRemarks(json);
    json.put("scoresJudgment", Drills.scoresJudgment(scenario))
        .put("exam", Drills.forbidsHelp(scenario))
        .put("workloads", Placed.workloads(Names.of(scenario)))
        .putObjects("claims", log.claims(), DrillStatus::writeClaim)
        .putObjects("hints", run.drill().hints(log).given(), DrillStatus::writeHint);
  }

  private static void writeClaim(JsonObject json, Claim claim) {
    json.putSeconds("at", claim.atNanos()).put("who", claim.who()).put("claim", claim.words());
  }

  private static void writeHint(JsonObject json, Hint hint) {
    json.putSeconds("at", hint.request().atNanos())
        .put("who", hint.request().who())
        .put("level", hint.level())
        .put("hint", hint.text());
  }

  /** Describes the attempt. What identifies the cause is added only after the end. */
  private static void writeCourse(
      JsonObject json, SandboxDefinition plan, DrillLog log, SandboxRun run) {
    AttemptSettings training = plan.training();
    if (training == null) {
      return;
    }
    boolean isOver = run.isOver();

    JsonObject course = json.putObject("course");
    briefing(training, run, isOver).writeTo(course);
    course.put("trainee", training.trainee());
    if (isOver) {
      course
          .put("seed", plan.seed())
          .put("debrief", debrief(run))
          .putObjects("path", log.typed(), StoredDebrief::writeLine);
    }
  }

  /** A scenario without a debrief is explained by its description. */
  static List<String> debrief(SandboxRun run) {
    RunRequest played = run.plannedRequest();
    Scenario scenario = played.scenario();
    List<String> own =
        RecordedResponses.debrief(scenario, played.seed(), played.commands(), run.drill().faults());
    return own.isEmpty() ? scenario.description().strip().lines().toList() : own;
  }

  /** From the stored scenario, because the course may have changed since the drill began. */
  static Briefing briefing(AttemptSettings training, SandboxRun run, boolean revealsSurprise) {
    Scenario scenario = run.request().scenario();
    if (training.drill().isEmpty()) {
      return training.isHosted() ? Briefing.ofHosted(scenario) : Briefing.ofPractice(scenario);
    }
    return training.isSurprise() && !revealsSurprise
        ? Briefing.SURPRISE
        : Briefing.of(scenario, run.checklists().runbooks());
  }
}
