package dev.skew.serve.http.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.simulation.Report;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.SelfPacedSettings;
import dev.skew.serve.team.Team;
import dev.skew.training.progress.Attempt;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Scores a finished sandbox once and stores the result, so that no upgrade changes its medals. */
public record FinalScores(Sandboxes sandboxes, Team team, Executor blocking) {

  public FinalScores(RunArchiver archiver) {
    this(archiver.sandboxes(), archiver.team(), archiver.blocking());
  }

  /** The final score as JSON; empty while the run continues. */
  CompletionStage<Optional<String>> of(String id) {
    return sandboxes.ask(id, SandboxProtocol.Describe::new).thenCompose(sandbox -> of(id, sandbox));
  }

  private CompletionStage<Optional<String>> of(String id, Description sandbox) {
    String stored = sandbox.score();
    if (stored != null) {
      return CompletableFuture.completedFuture(Optional.of(stored));
    }
    return score(id, sandbox)
        .thenApply(score -> score.map(FinalScores::json))
        .thenCompose(
            score ->
                score.isPresent()
                    ? addAttempt(id, sandbox.plan(), score.get())
                        .thenCompose(added -> store(id, sandbox, score.get()))
                    : CompletableFuture.completedFuture(score));
  }

  /** Comes before the score is stored: after a crash between the two, both are repeated. */
  private CompletionStage<String> addAttempt(String id, SandboxDefinition plan, String score) {
    SelfPacedSettings training = plan.training();
    if (training == null || training.trainee().isEmpty()) {
      return CompletableFuture.completedFuture(id);
    }
    JsonNode json = JsonText.parse(score);
    return sandboxes
        .query(id, run -> run.request().scenario())
        .thenCompose(
            drill ->
                team.add(
                    Attempt.of(
                        id, training.trainee(), training.course(), drill, plan.seed(), json)));
  }

  /** Scores again if a last claim was still in flight. */
  private CompletionStage<Optional<String>> store(String id, Description sandbox, String score) {
    int entryCount = sandbox.activity().entryCount();
    return sandboxes
        .<String>ask(id, replyTo -> new SandboxProtocol.Finish(score, entryCount, replyTo))
        .thenApply(Optional::of)
        .exceptionallyCompose(
            failure ->
                SandboxException.isCauseOf(failure, SandboxException.Kind.CONFLICT)
                    ? of(id)
                    : CompletableFuture.failedFuture(failure));
  }

  private record EndedDrill(DrillMonitor watch, Report report, DrillLog log) {

    /** The watch caches the unattended run for later calls. */
    Score score() {
      synchronized (watch) {
        return Score.of(watch, report, log);
      }
    }
  }

  /** Scoring can simulate the drill without its responders, which must not block the sandbox. */
  CompletionStage<Optional<Score>> score(String id, Description sandbox) {
    return sandboxes
        .query(
            id,
            run ->
                run.report().map(report -> new EndedDrill(run.drill(), report, log(sandbox, run))))
        .thenApplyAsync(ended -> ended.map(EndedDrill::score), blocking);
  }

  private static DrillLog log(Description sandbox, SandboxRun run) {
    return DrillEndpoints.log(
        DrillEndpoints.RunInputs.of(run), sandbox.activity(), sandbox.plan().hintLevels());
  }

  private static String json(Score score) {
    return JsonText.object(json -> ScoreJson.write(json, score));
  }
}
