package dev.skew.serve.http;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.simulation.Report;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.World;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Scores a finished sandbox once and stores the result, so that no upgrade changes its medals. */
record FinalScores(Sandboxes sandboxes) {

  /** The final score as JSON; empty while the run continues. */
  CompletionStage<Optional<String>> of(String id) {
    return sandboxes.ask(id, SandboxProtocol.Describe::new).thenCompose(sandbox -> of(id, sandbox));
  }

  private CompletionStage<Optional<String>> of(String id, Description sandbox) {
    String stored = sandbox.score();
    if (stored != null) {
      return CompletableFuture.completedFuture(Optional.of(stored));
    }
    return sandboxes
        .look(id, world -> world.report().map(report -> json(score(sandbox, world, report))))
        .thenCompose(
            score ->
                score.isPresent()
                    ? store(id, sandbox, score.get())
                    : CompletableFuture.completedFuture(score));
  }

  /** Scores again if a last claim was still in flight. */
  private CompletionStage<Optional<String>> store(String id, Description sandbox, String score) {
    int sayings = sandbox.handling().sayings().size();
    return sandboxes
        .<String>ask(id, replyTo -> new SandboxProtocol.Finish(score, sayings, replyTo))
        .thenApply(Optional::of)
        .exceptionallyCompose(
            failure ->
                SandboxException.caused(failure, SandboxException.Kind.CONFLICT)
                    ? of(id)
                    : CompletableFuture.failedFuture(failure));
  }

  /** Scores a finished world. */
  static Score score(Description sandbox, World world, Report report) {
    return Score.of(
        world.drill(),
        report,
        DrillEndpoints.log(
            DrillEndpoints.Lived.of(world), sandbox.handling(), sandbox.plan().hintLevels()));
  }

  private static String json(Score score) {
    return JsonText.object(json -> ScoreJson.write(json, score));
  }
}
