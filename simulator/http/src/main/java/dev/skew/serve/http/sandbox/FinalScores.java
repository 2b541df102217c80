package dev.skew.serve.http.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.simulation.Report;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.serve.team.Team;
import dev.skew.training.DrillJob;
import dev.skew.training.DrillReport;
import dev.skew.training.DrillRequest;
import dev.skew.training.progress.Attempt;
import dev.skew.training.room.PersonNames;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Scores a finished sandbox once and stores the result, so that no upgrade changes its medals. */
public record FinalScores(
    Sandboxes sandboxes, Team team, DebriefKeeper debriefs, Executor blocking) {

  public FinalScores(RunArchiver archiver) {
    this(archiver.sandboxes(), archiver.team(), archiver.debriefs(), archiver.blocking());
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
    return report(id, sandbox)
        .thenApply(report -> report.map(DrillReport::json))
        .thenCompose(
            score ->
                score.isPresent()
                    ? addAttempts(id, sandbox, score.get())
                        .thenCompose(added -> store(id, sandbox, score.get()))
                        .thenCompose(kept -> withReplaysStarted(id, sandbox, kept))
                    : CompletableFuture.completedFuture(score));
  }

  private <T> CompletionStage<T> withReplaysStarted(String id, Description sandbox, T score) {
    return sandbox.plan().training() == null
        ? CompletableFuture.completedStage(score)
        : debriefs.startReplays(id).thenApply(isStarted -> score);
  }

  /**
   * Stores the debrief, and then the attempts. Both come before the score is stored: after a crash
   * between any two of these writes, all are repeated.
   */
  private CompletionStage<?> addAttempts(String id, Description sandbox, String score) {
    AttemptSettings training = sandbox.plan().training();
    if (training == null) {
      return CompletableFuture.completedFuture(id);
    }
    JsonNode json = JsonText.parse(score);
    return sandboxes
        .query(id, run -> run.request().scenario())
        .thenApply(
            drill ->
                Attempt.of(
                    id, training.trainee(), training.course(), drill, sandbox.plan().seed(), json))
        .thenCombine(namesInProgress(sandbox.activity().team()), training::credit)
        .thenCompose(
            attempts -> debriefs.add(id, sandbox, score, attempts).thenApply(added -> attempts))
        .thenCompose(attempts -> Sandboxes.atOnce(attempts, each -> team.add(each)));
  }

  /** A guest adds to their earlier progress, however they have spelled their name this time. */
  private CompletionStage<List<String>> namesInProgress(StoredRoom stored) {
    List<String> names = stored.room().names();
    if (stored.guests().isEmpty()) {
      return CompletableFuture.completedStage(names);
    }
    return team.traineeNames()
        .thenApply(
            known ->
                names.stream()
                    .map(
                        name ->
                            stored.hasAccount(name)
                                ? name
                                : PersonNames.find(name, known).orElse(name))
                    .toList());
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

  /** The score, computed from the run; empty while the run continues. */
  CompletionStage<Optional<Score>> score(String id, Description sandbox) {
    return report(id, sandbox).thenApply(report -> report.map(DrillReport::score));
  }

  /** Scoring can simulate the drill without its responders, which must not block the sandbox. */
  private CompletionStage<Optional<DrillReport>> report(String id, Description sandbox) {
    return sandboxes
        .query(id, run -> run.report().map(report -> EndedDrill.of(sandbox, run, report)))
        .thenApplyAsync(ended -> ended.map(EndedDrill::score), blocking);
  }

  private record EndedDrill(DrillRequest request, PlayedDrill played) {

    static EndedDrill of(Description sandbox, SandboxRun run, Report report) {
      SandboxDrill drill = SandboxDrill.of(run, sandbox);
      return new EndedDrill(
          drill.request(),
          new PlayedDrill(run.request(), run.drill(), drill.log(), report, List.of()));
    }

    /** The monitor caches the unattended run, so only one thread may score with it at a time. */
    DrillReport score() {
      synchronized (played.monitor()) {
        return DrillJob.score(request, played);
      }
    }
  }
}
