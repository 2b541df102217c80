package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ClockMove;
import dev.skew.serve.sandbox.ClockMove.Outcome;
import dev.skew.serve.sandbox.Pace;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The endpoint that controls the clock of a sandbox. */
public final class ClockEndpoints {

  public List<Endpoint> all() {
    return List.of(
        Access.TRAINER.post(
            "/api/sandboxes/{id}/clock",
            ClockRequest.class,
            (call, request) -> request.isMove() ? move(call, request) : setPace(call, request)));
  }

  private CompletionStage<HttpResponse> setPace(Call call, ClockRequest request) {
    return call.query(run -> request.change(run.nowNanos(), run.endNanos()))
        .thenCompose(
            change -> call.<Pace>ask(replyTo -> new SandboxProtocol.SetPace(change, replyTo)))
        .thenCompose(pace -> new RoomActions(call).onClockSet().thenApply(noted -> pace))
        .thenCompose(pace -> call.query(run -> paceResponse(call, run, pace)));
  }

  private static HttpResponse paceResponse(Call call, SandboxRun run, Pace pace) {
    if (pace.state() != Pace.State.PAUSED) {
      DrillPacer.requireNoLimit(call);
    }
    return Bodies.json(json -> SandboxEndpoints.writeTime(json, run, pace));
  }

  /** A valid goal, and the virtual time at which it was requested. */
  private record Start(ClockMove.Goal goal, long nowNanos) {}

  private CompletionStage<HttpResponse> move(Call call, ClockRequest request) {
    String id = CommandEndpoints.idempotencyKey(call, request.id()).orElse(null);
    return call.query(run -> new Start(request.goal(run), run.nowNanos()))
        .thenCompose(start -> new RoomActions(call).onClockSet().thenApply(noted -> start))
        .thenCompose(
            start ->
                call.context().sandboxes().moveClock(call.id(), id, start.goal(), start.nowNanos()))
        .thenApply(move -> moveResponse(call, move));
  }

  private static HttpResponse moveResponse(Call call, ClockMove move) {
    ClockMove.Result result = Objects.requireNonNull(move.result());
    if (result.outcome() == Outcome.INTERRUPTED) {
      DrillPacer.requireNoLimit(call);
      throw HttpProblem.conflict(
          "the clock was changed before it arrived; to continue, send a request with a new id");
    }
    if (result.outcome() == Outcome.ERROR) {
      throw HttpProblem.badRequest(
          "query: the evaluation failed at %s s, where the sandbox is now paused: %s"
              .formatted(JsonNumbers.seconds(result.atNanos()), result.detail()));
    }
    Outcome wanted = move.goal().condition() == null ? Outcome.TIME : Outcome.CONDITION;
    boolean isMet = result.outcome() == wanted;
    return Bodies.json(
        json ->
            json.put("state", result.runEnded() ? "over" : "paused")
                .put("speed", call.sandbox().pace().speed())
                .putSeconds("virtualSeconds", result.atNanos())
                .put("met", isMet)
                .putUnlessEmpty("detail", isMet ? result.detail() : whyNotMet(result)));
  }

  /** Never empty, although a move may have no condition, or one that cannot explain itself. */
  private static String whyNotMet(ClockMove.Result result) {
    if (result.outcome() == Outcome.END) {
      String end = "the run ended first, at %s s".formatted(JsonNumbers.seconds(result.atNanos()));
      return result.detail().isEmpty() ? end : end + "; " + result.detail();
    }
    return result.detail().isEmpty()
        ? "the condition did not hold by the deadline"
        : result.detail();
  }
}
