package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.SharedReplay;
import dev.skew.training.DrillJob;
import dev.skew.training.Player;
import dev.skew.training.ReviewDepth;
import dev.skew.training.review.Review;
import dev.skew.training.review.Team;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Endpoints for the score, the reference response and the debrief of a drill. They reveal the
 * faults, so only the trainer gets them before the end.
 *
 * @param blocking runs replays
 */
public record DebriefEndpoints(FinalScores scores, BudgetedRunner runner, Executor blocking) {

  /** What can change in the drill of a sandbox. */
  private record Play(List<TimedCommand> commands, OptionalLong untilNanos, DrillLog log) {

    static Play of(SandboxDrill drill) {
      RunRequest run = drill.request().run();
      return new Play(run.commands(), run.untilNanos(), drill.log());
    }
  }

  public List<Endpoint> all() {
    String drill = "/api/sandboxes/{id}/drill";

    return List.of(
        Access.ON_CALL.get(drill + "/score", this::score),
        Access.ON_CALL.get(drill + "/reference", this::reference),
        Quotas.Kind.REPLAYS.limit(Access.ON_CALL.get(drill + "/report", this::report)),
        Access.ON_CALL.get(drill + "/postmortem", this::postmortem));
  }

  private CompletionStage<HttpResponse> score(Call call) {
    return scores
        .of(call.id())
        .thenCompose(
            stored ->
                stored.isPresent()
                    ? Responses.text("application/json", stored.get())
                    : scoreSoFar(call));
  }

  private CompletionStage<HttpResponse> scoreSoFar(Call call) {
    return revealedDrill(call)
        .thenApplyAsync(
            drill ->
                DrillJob.run(
                    drill.request(), new Player.Replay(drill.log(), runner), RunListener.NONE),
            blocking)
        .thenApply(report -> Bodies.json(report::writeTo));
  }

  private CompletionStage<HttpResponse> reference(Call call) {
    return shared(
            call,
            SandboxRun::referencePath,
            drill -> drill.request().run().seed(),
            this::playReference)
        .thenApply(
            path -> Bodies.json(json -> json.putObjects("path", path, DrillStatus::writeCommand)));
  }

  private CompletionStage<HttpResponse> report(Call call) {
    DebriefFormat format = DebriefFormat.accepted(call.header("Accept").orElse(""));
    return revealedDrill(call)
        .thenCompose(drill -> review(drill, format.depth()))
        .thenApply(review -> withStoredScore(review, call))
        .thenCompose(review -> Responses.text(format.contentType(), format.render(review)));
  }

  private CompletionStage<HttpResponse> postmortem(Call call) {
    DebriefFormat format = DebriefFormat.acceptedForPostmortem(call.header("Accept").orElse(""));
    Team team = SandboxDrill.teamOf(call.sandbox().activity(), call.sandbox().commands());
    return shared(call, SandboxRun::review, Play::of, drill -> review(drill, ReviewDepth.TIMELINE))
        .thenApplyAsync(
            review -> format.render(withStoredScore(review, call).postmortem(team)), blocking)
        .thenCompose(text -> Responses.text(format.contentType(), text));
  }

  private CompletableFuture<List<DrillScript.ShellLine>> playReference(SandboxDrill drill) {
    return CompletableFuture.supplyAsync(() -> DrillJob.referencePath(drill.request()), blocking);
  }

  private CompletableFuture<Review> review(SandboxDrill drill, ReviewDepth depth) {
    return CompletableFuture.supplyAsync(
        () -> DrillJob.review(drill.request(), drill.log(), depth, runner), blocking);
  }

  private static Review withStoredScore(Review review, Call call) {
    String stored = call.sandbox().score();
    return stored == null ? review : review.withScore(ScoreReader.read(stored));
  }

  /** Only a caller who starts a replay uses their quota. */
  private <R> CompletionStage<R> shared(
      Call call,
      Function<SandboxRun, SharedReplay<R>> kind,
      Function<SandboxDrill, Object> inputs,
      Function<SandboxDrill, CompletableFuture<R>> replay) {
    return call.query(
            run -> {
              SandboxDrill drill = revealedDrill(call, run);
              return kind.apply(run)
                  .of(inputs.apply(drill), () -> withQuota(call, () -> replay.apply(drill)));
            })
        .thenCompose(Function.identity());
  }

  private static <R> CompletableFuture<R> withQuota(
      Call call, Supplier<CompletableFuture<R>> replay) {
    Runnable release = call.acquire(Quotas.Kind.REPLAYS);
    return replay.get().whenComplete((result, failure) -> release.run());
  }

  private CompletionStage<SandboxDrill> revealedDrill(Call call) {
    return call.query(run -> revealedDrill(call, run));
  }

  private static SandboxDrill revealedDrill(Call call, SandboxRun run) {
    if (!call.isTrainer() && !run.isOver()) {
      throw HttpProblem.forbidden("the score is not available until the drill ends");
    }
    return SandboxDrill.of(run, call.sandbox());
  }
}
