package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.monitoring.AlertView;
import dev.skew.rehearse.shell.monitoring.AlertmanagerPages;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.ResponderActivity.StoredSilence;
import dev.skew.serve.sandbox.SandboxAlertmanager;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
public record AlertmanagerEndpoints(Sandboxes sandboxes) {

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
        .filter(each -> each.kind() == SandboxException.Kind.CONFLICT)
        .map(limit -> AlertmanagerPages.error(400, String.valueOf(limit.getMessage())))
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
    return sandboxes.query(
        call.id(),
        run -> {
          long startMillis = run.monitoring().millisAt(0);
          long nowMillis = run.monitoring().millisAt(run.nowNanos());
          AlertView view =
              new AlertView(
                  new SandboxAlertmanager(run.routing(), activity, startMillis),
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
          .thenCompose(
              posted ->
                  sandboxes
                      .query(call.id(), SandboxRun::nowNanos)
                      .thenCompose(now -> store(call, posted, now)));
    }
    return call.body()
        .thenApply(
            ignored ->
                call.variable("path").equals("alerts")
                    ? AlertmanagerPages.error(
                        400, "alerts cannot be added; a sandbox has only those of its own rules")
                    : unknownPath(call));
  }

  /** As in Alertmanager, an update that would rewrite the past ends a silence and adds another. */
  private CompletionStage<Response> store(Call call, PostedSilence posted, long now) {
    StoredSilence old = posted.updatedId().map(id -> require(call, id)).orElse(null);
    if (old == null || old.untilNanos() <= now) {
      return save(call, posted.toStored(call, now, now));
    }
    StoredSilence wanted = posted.toStored(call, old.fromNanos(), now);
    if (keepsThePast(old, wanted, now)) {
      return save(call, updated(old, wanted, now));
    }
    return save(call, wanted)
        .thenCompose(reply -> expire(call, old.id(), now).thenApply(activity -> reply));
  }

  /** Whether an update has the same matchers, and does not interrupt a silence that has started. */
  private static boolean keepsThePast(StoredSilence old, StoredSilence wanted, long now) {
    boolean isPending = old.fromNanos() > now;
    return old.matchers().equals(wanted.matchers()) && (isPending || wanted.fromNanos() == now);
  }

  private static StoredSilence updated(StoredSilence old, StoredSilence wanted, long now) {
    boolean isPending = old.fromNanos() > now;
    return new StoredSilence(
        old.id(),
        old.matchers(),
        isPending ? wanted.fromNanos() : old.fromNanos(),
        wanted.untilNanos(),
        wanted.by(),
        wanted.why(),
        wanted.annotations());
  }

  private CompletionStage<Response> save(Call call, StoredSilence silence) {
    CompletionStage<ResponderActivity> stored =
        sandboxes.ask(call.id(), replyTo -> new SandboxProtocol.Silence(silence, replyTo));
    return stored.thenApply(
        activity -> Response.json(200, JsonText.of(Map.of("silenceID", silence.id()))));
  }

  private CompletionStage<Response> delete(Call call) {
    String id = call.variable("silence");
    return find(call, id).isEmpty()
        ? CompletableFuture.completedFuture(Response.json(404, ""))
        : sandboxes
            .query(call.id(), SandboxRun::nowNanos)
            .thenCompose(now -> expire(call, id, now))
            .thenApply(activity -> Response.json(200, ""));
  }

  private CompletionStage<ResponderActivity> expire(Call call, String id, long now) {
    return sandboxes.ask(call.id(), replyTo -> new SandboxProtocol.ExpireSilence(id, now, replyTo));
  }

  private static StoredSilence require(Call call, String id) {
    return find(call, id).orElseThrow(() -> HttpProblem.notFound("silence not found"));
  }

  private static Optional<StoredSilence> find(Call call, String id) {
    return call.sandbox().activity().silences().stream()
        .filter(each -> each.id().equals(id))
        .findFirst();
  }
}
