package dev.skew.serve.http.telemetry;

import dev.skew.rehearse.jepsen.ReplayedHistory;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.writes.WriteId;
import dev.skew.rehearse.writes.WriteList;
import dev.skew.rehearse.writes.WriteRecorder;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Lists the writes of a sandbox, draws one of them and exports its client history, each from a
 * replay.
 *
 * @param blocking runs replays
 */
public record WriteEndpoints(BudgetedRunner runner, Executor blocking) {

  public List<Endpoint> all() {
    return List.of(
        Quotas.Kind.REPLAYS.limit(Access.ON_CALL.get("/api/sandboxes/{id}/writes", this::list)),
        Quotas.Kind.REPLAYS.limit(
            Access.ON_CALL.get("/api/sandboxes/{id}/write-diagram", this::diagram)),
        Quotas.Kind.REPLAYS.limit(
            Access.ON_CALL.get("/api/sandboxes/{id}/client-history", this::clientHistory)));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    String keyPart = call.parameter("key").orElse("");
    return requestOf(call)
        .thenApplyAsync(
            request -> {
              WriteList writes = WriteRecorder.list(runner, request, keyPart);
              return Bodies.json(json -> WriteJson.writeList(json, writes, request.endNanos()));
            },
            blocking);
  }

  private CompletionStage<HttpResponse> diagram(Call call) {
    return requestOf(call)
        .thenApplyAsync(
            request -> {
              WriteId id = idOf(call);
              return WriteRecorder.draw(runner, request, id)
                  .orElseThrow(() -> HttpProblem.notFound("this sandbox has no write " + id));
            },
            blocking)
        .thenApply(diagram -> Bodies.json(json -> WriteJson.writeDiagram(json, diagram)));
  }

  private CompletionStage<HttpResponse> clientHistory(Call call) {
    return requestOf(call)
        .thenApplyAsync(request -> ReplayedHistory.of(runner, request), blocking)
        .thenCompose(text -> Responses.text("application/edn", text));
  }

  private static WriteId idOf(Call call) {
    return call.parameter("write")
        .flatMap(WriteId::parse)
        .orElseThrow(
            () -> HttpProblem.badRequest("write must be the id of a write, as /writes lists it"));
  }

  private CompletionStage<RunRequest> requestOf(Call call) {
    return call.query(run -> revealedRequest(call, run));
  }

  /** Writes show messages, faults and the true clocks, which on-call could not know. */
  private static RunRequest revealedRequest(Call call, SandboxRun run) {
    if (!call.isTrainer() && !run.isOver()) {
      throw HttpProblem.forbidden("only the trainer can follow writes before the run ends");
    }
    return run.request();
  }
}
