package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.monitoring.AlertView;
import dev.skew.rehearse.shell.monitoring.AlertmanagerPages;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.SandboxSilences;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/**
 * Version 2 of the Alertmanager API, over the alerts and silences of a sandbox.
 *
 * <p>A silence lasts virtual time, as in the shell, because the future pace of a sandbox is
 * unknown. Its times therefore keep their distance from the present in both directions.
 */
public final class AlertmanagerEndpoints {

  private static final String API = Endpoint.SANDBOX + "/alertmanager/api/v2/";

  /** The code with which Alertmanager reports a missing field. */
  private static final int REQUIRED = 602;

  public List<Endpoint> all() {
    return List.of(
        Access.ON_CALL.get(API + "{path...}", call -> respond(call, this::get)),
        Access.ON_CALL.post(API + "{path...}", call -> respond(call, this::post)),
        Access.ON_CALL.delete(API + "silence/{silence}", call -> respond(call, this::delete)));
  }

  private static CompletionStage<HttpResponse> respond(
      Call call, Function<Call, CompletionStage<Response>> handler) {
    return CompletableFuture.completedStage(call)
        .thenCompose(handler)
        .exceptionally(AlertmanagerEndpoints::refusal)
        .thenApply(
            page ->
                HttpResponse.create()
                    .withStatus(page.status())
                    .withEntity(ContentTypes.APPLICATION_JSON, page.body()));
  }

  private static Response refusal(Throwable failure) {
    if (failure.getCause() instanceof HttpProblem problem) {
      String message = String.valueOf(problem.getMessage());
      return problem.status().equals(StatusCodes.UNPROCESSABLE_CONTENT)
          ? coded(422, REQUIRED, message)
          : AlertmanagerPages.error(problem.status().intValue(), message);
    }
    return SandboxException.findIn(failure)
        .filter(each -> each.kind() == Kind.CONFLICT || each.kind() == Kind.MALFORMED)
        .map(refused -> AlertmanagerPages.error(400, String.valueOf(refused.getMessage())))
        .orElseThrow(() -> new CompletionException(failure.getCause()));
  }

  private static Response coded(int status, int code, String message) {
    return Response.json(
        status, JsonText.object(json -> json.put("code", code).put("message", message)));
  }

  private static Response unknownPath(Call call) {
    return coded(404, 404, "path /api/v2/" + call.variable("path") + " was not found");
  }

  private CompletionStage<Response> get(Call call) {
    ResponderActivity activity = call.sandbox().activity();
    Map<String, List<String>> parameters = call.parameters();
    return call.query(
        run -> {
          long startMillis = run.monitoring().millisAt(0);
          long nowMillis = run.monitoring().millisAt(run.nowNanos());
          AlertView view =
              new AlertView(
                  run.alertmanager(activity),
                  () -> run.alerts(activity, run.nowNanos()),
                  nowMillis,
                  run::wallMillisOf,
                  System.currentTimeMillis() - nowMillis);
          return AlertmanagerPages.get(view, startMillis, call.variable("path"), parameters)
              .orElseGet(() -> unknownPath(call));
        });
  }

  private CompletionStage<Response> post(Call call) {
    if (call.variable("path").equals("silences")) {
      return call.json(PostedSilence.class)
          .thenCompose(posted -> store(call, posted))
          .thenApply(id -> Response.json(200, JsonText.of(Map.of("silenceID", id))));
    }
    return call.body()
        .thenApply(
            ignored ->
                call.variable("path").equals("alerts")
                    ? AlertmanagerPages.error(
                        400, "alerts cannot be added; a sandbox has only those of its own rules")
                    : unknownPath(call));
  }

  private CompletionStage<String> store(Call call, PostedSilence posted) {
    return posted
        .updatedId()
        .map(
            id ->
                call.silences()
                    .find(id)
                    .thenApply(found -> found.orElseThrow(AlertmanagerEndpoints::notFound))
                    .thenCompose(old -> update(call, posted, old)))
        .orElseGet(() -> call.silences().perform(posted.toAction(call, 0)));
  }

  private static HttpProblem notFound() {
    return HttpProblem.notFound("silence not found");
  }

  private CompletionStage<String> update(Call call, PostedSilence posted, RunSilence old) {
    return call.query(SandboxRun::nowNanos).thenCompose(now -> update(call, posted, old, now));
  }

  /** As in Alertmanager, an update that would rewrite the past ends a silence and adds another. */
  private CompletionStage<String> update(
      Call call, PostedSilence posted, RunSilence old, long now) {
    SandboxSilences silences = call.silences();
    if (old.untilNanos() <= now) {
      return silences.perform(posted.toAction(call, 0));
    }
    SilenceAction.Add wanted = posted.toAction(call, now - old.fromNanos());
    if (old.canBecome(wanted, now)) {
      return silences.perform(wanted.withId(old.id()));
    }
    return silences
        .perform(wanted)
        .thenCompose(
            id -> silences.perform(new SilenceAction.Expire(old.id())).thenApply(any -> id));
  }

  private CompletionStage<Response> delete(Call call) {
    String id = call.variable("silence");
    return call.silences()
        .find(id)
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedStage(Response.json(404, ""))
                    : call.silences()
                        .perform(new SilenceAction.Expire(id))
                        .thenApply(any -> Response.json(200, "")));
  }
}
