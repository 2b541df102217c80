package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.Components;
import dev.skew.rehearse.drill.UpdateRequest;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.training.room.Room;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for the responders of a running drill: its status, claims, hints and status updates.
 *
 * @param blocking lists the components of a system
 */
public record DrillEndpoints(Executor blocking) {

  public List<Endpoint> all(DrillPacer pacer) {
    String drill = "/api/sandboxes/{id}/drill";
    return List.of(
        Access.ON_CALL.get(drill, this::status),
        Access.ON_CALL.get(drill + "/classes", this::classes),
        Access.ON_CALL.post(drill + "/claim", pacer.withStepCost(this::claim)),
        Access.ON_CALL.post(drill + "/hint", pacer.withStepCost(this::hint)),
        Access.ON_CALL.post(drill + "/status-update", this::postUpdate));
  }

  /** Lists all registered classes and the components of the system, so it reveals no fault. */
  private CompletionStage<HttpResponse> classes(Call call) {
    return call.query(run -> run.request().scenario())
        .thenApplyAsync(system -> Bodies.json(json -> Components.write(json, system)), blocking);
  }

  private CompletionStage<HttpResponse> status(Call call) {
    SandboxDefinition plan = call.sandbox().plan();
    ResponderActivity activity = call.sandbox().activity();
    return call.respondFromRun((json, run) -> DrillStatus.write(json, run, plan, activity));
  }

  /**
   * A responder's diagnosis.
   *
   * @param claim the fault and its location, such as {@code partition etcd-3,etcd-4}, or {@code
   *     nothing}
   * @param interactive whether a person submits it
   */
  record ClaimBody(@Nullable String who, @Nullable String claim, boolean interactive) {}

  private CompletionStage<HttpResponse> claim(Call call) {
    return call.json(ClaimBody.class)
        .thenCompose(
            request -> {
              String words =
                  HttpProblem.required(
                      request.claim(),
                      "claim",
                      "a fault type and location, such as partition etcd-3,etcd-4");
              return new DrillActions(call)
                  .claim(responderName(call, request.who()), words, request.interactive())
                  .thenCompose(claim -> addToPath(call, claim.who(), claim.line(), claim));
            })
        .thenApply(
            claim ->
                Bodies.json(
                    json ->
                        json.put("who", claim.who())
                            .putSeconds("at", claim.atNanos())
                            .put("claim", claim.line())));
  }

  record UpdateBody(
      @Nullable String who,
      @Nullable String text,
      @Nullable String impact,
      @Nullable String status,
      @Nullable String next) {

    UpdateRequest toRequest() {
      return new UpdateRequest(
          HttpProblem.required(text, "text", "what to tell users"), impact, status, next);
    }
  }

  private CompletionStage<HttpResponse> postUpdate(Call call) {
    return call.json(UpdateBody.class)
        .thenCompose(
            body ->
                new DrillActions(call)
                    .postUpdate(responderName(call, body.who()), body.toRequest()))
        .thenApply(update -> Bodies.json(update::writeUpdateTo));
  }

  /** The debrief lists a claim or a hint from the API as if it had been typed. */
  private <T> CompletionStage<T> addToPath(Call call, String who, String line, T result) {
    return DrillTools.afterWrite(call, who).record(line).thenApply(stored -> result);
  }

  /** The name that the credentials decide, or else the given name, or else that of the trainee. */
  static String responderName(Call call, @Nullable String who) {
    return call.author()
        .nameOr(() -> who == null || who.isBlank() ? traineeName(call) : Identity.name("who", who));
  }

  private static String traineeName(Call call) {
    AttemptSettings training = call.sandbox().plan().training();
    return training == null || training.trainee().isEmpty() ? Room.ON_CALL : training.trainee();
  }

  record HintBody(@Nullable String who) {}

  private CompletionStage<HttpResponse> hint(Call call) {
    return call.json(HintBody.class)
        .thenCompose(request -> new DrillActions(call).hint(responderName(call, request.who())))
        .thenCompose(hint -> addToPath(call, hint.request().who(), "hint", hint))
        .thenApply(
            hint -> Bodies.json(json -> json.put("level", hint.level()).put("hint", hint.text())));
  }
}
