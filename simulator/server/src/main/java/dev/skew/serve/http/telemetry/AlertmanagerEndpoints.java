package dev.skew.serve.http.telemetry;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.monitoring.AlertView;
import dev.skew.rehearse.shell.monitoring.AlertmanagerPages;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.telemetry.ObservationEndpoints.MatcherRequest;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.ResponderActivity.Matcher;
import dev.skew.serve.sandbox.ResponderActivity.StoredSilence;
import dev.skew.serve.sandbox.SandboxAlertmanager;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * Version 2 of the Alertmanager API, over the alerts and silences of a sandbox.
 *
 * <p>A silence lasts virtual time, as in the shell, because the future pace of a sandbox is
 * unknown. Its times therefore keep their distance from the present in both directions.
 */
public record AlertmanagerEndpoints(Sandboxes sandboxes) {

  private static final String API = Endpoint.SANDBOX + "/alertmanager/api/v2/";

  /** Covers the delay of a request, and the error of the client's clock. */
  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  /** Keeps times within the range of nanoseconds. */
  private static final int MAX_YEARS = 70;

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

  /** Clients send back the fields that they have read, such as the status. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record PostedSilence(
      @Nullable String id,
      @Nullable List<MatcherRequest> matchers,
      @Nullable String startsAt,
      @Nullable String endsAt,
      @Nullable String createdBy,
      @Nullable String comment,
      @Nullable Map<String, @Nullable String> annotations) {}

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
    Optional<StoredSilence> old =
        Optional.ofNullable(posted.id())
            .filter(id -> !id.isEmpty())
            .map(id -> find(call, id).orElseThrow(() -> HttpProblem.notFound("silence not found")))
            .filter(each -> each.untilNanos() > now);
    StoredSilence added = silence(call, posted, old.map(StoredSilence::fromNanos).orElse(now), now);
    StoredSilence stored =
        old.filter(each -> each.matchers().equals(added.matchers()))
            .filter(each -> each.fromNanos() > now || added.fromNanos() == now)
            .map(
                each ->
                    new StoredSilence(
                        each.id(),
                        each.matchers(),
                        each.fromNanos() > now ? added.fromNanos() : each.fromNanos(),
                        added.untilNanos(),
                        added.by(),
                        added.why(),
                        added.annotations()))
            .orElse(added);
    CompletionStage<ResponderActivity> done =
        sandboxes.ask(call.id(), replyTo -> new SandboxProtocol.Silence(stored, replyTo));
    if (old.isPresent() && !old.get().id().equals(stored.id())) {
      done = done.thenCompose(activity -> expire(call, old.get().id(), now));
    }
    return done.thenApply(
        activity -> Response.json(200, JsonText.of(Map.of("silenceID", stored.id()))));
  }

  /**
   * A new silence.
   *
   * @param likelyStart the virtual time that the client means if its start is close to it
   */
  private static StoredSilence silence(
      Call call, PostedSilence posted, long likelyStart, long now) {
    List<Matcher> matchers = ObservationEndpoints.matchers(required("matchers", posted.matchers()));
    Instant start = time("startsAt", posted.startsAt());
    Instant end = time("endsAt", posted.endsAt());
    Instant implied = start.plusNanos(now - likelyStart);
    Instant wall = Instant.now();
    Instant present =
        Duration.between(implied, wall).abs().compareTo(TOLERANCE) < 0 ? implied : wall;
    if (!start.isBefore(end)) {
      throw HttpProblem.badRequest("Failed to create silence: start time must be before end time");
    }
    if (!end.isAfter(present)) {
      throw HttpProblem.badRequest("Failed to create silence: end time can't be in the past");
    }
    if (Duration.between(present, end).toDays() > MAX_YEARS * 365) {
      throw HttpProblem.badRequest("the silence must end within " + MAX_YEARS + " years");
    }
    return new StoredSilence(
        UUID.randomUUID().toString(),
        matchers,
        now + Math.max(0, Duration.between(present, start).toMillis()) * SimTime.MILLISECOND,
        now + Duration.between(present, end).toNanos(),
        ObservationEndpoints.author(call, required("createdBy", posted.createdBy())),
        required("comment", posted.comment()),
        annotations(posted));
  }

  private static Map<String, String> annotations(PostedSilence posted) {
    Map<String, String> all = new TreeMap<>();
    if (posted.annotations() != null) {
      posted
          .annotations()
          .forEach((name, value) -> all.put(name, Objects.requireNonNullElse(value, "")));
    }
    return all;
  }

  private static Instant time(String name, @Nullable String text) {
    try {
      Instant time = OffsetDateTime.parse(required(name, text)).toInstant();
      return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time;
    } catch (DateTimeParseException e) {
      throw HttpProblem.badRequest(name + " must be a time such as 2030-01-01T09:00:00Z");
    }
  }

  private static <T> T required(String name, @Nullable T value) {
    if (value == null) {
      throw new HttpProblem(StatusCodes.UNPROCESSABLE_CONTENT, name + " in body is required");
    }
    return value;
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

  private static Optional<StoredSilence> find(Call call, String id) {
    return call.sandbox().activity().silences().stream()
        .filter(each -> each.id().equals(id))
        .findFirst();
  }
}
