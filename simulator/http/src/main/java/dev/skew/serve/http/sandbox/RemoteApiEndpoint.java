package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.routing.Streams;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Serves the API of a simulated program to its real clients. */
record RemoteApiEndpoint(RemoteApi api, ShellEndpoints shells, Streams streams, ChangeQueue changes)
    implements Endpoint.Handler {

  /** A stream asks the run for more this often, and only while its client reads. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** A silent stream emits an empty part this often, so that its access is confirmed again. */
  private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(5);

  private static final String STEPPED =
      "this drill is stepped: time advances with each change, and with sleep or wait in the drill's shell, but not while you read or watch";

  private static final String RELOADED =
      "the sandbox was reloaded during the request and the outcome is unknown; read the object before you retry";

  /** An answer, and the server that has given it. */
  private record Reply(RemoteApi.Server server, RemoteApi.Answer answer) {}

  List<Endpoint> all() {
    String path = Endpoint.SANDBOX + "/" + api.name() + "/{path...}";
    return Stream.of(
            HttpMethods.GET,
            HttpMethods.POST,
            HttpMethods.PUT,
            HttpMethods.PATCH,
            HttpMethods.DELETE)
        .map(method -> new Endpoint(method, path, Endpoint.Access.ON_CALL, this))
        .toList();
  }

  @Override
  public CompletionStage<HttpResponse> handle(Call call) {
    return call.body()
        .thenApply(body -> request(call, body))
        .thenCompose(
            request ->
                request.method().equals("GET")
                    ? serve(call, request)
                    : changes.submit(call.id(), () -> serve(call, request)));
  }

  private CompletionStage<HttpResponse> serve(Call call, RemoteApi.Request request) {
    if (call.isParticipant() && request.method().equals("GET")) {
      call.sandbox()
          .status()
          .presence()
          .onRead(call.name(), "/%.200s".formatted(call.variable("path")));
    }
    return call.query(run -> new Reply(run.remote(api), run.remote(api).handle(request)))
        .thenCompose(reply -> respond(call, reply));
  }

  @Override
  public HttpResponse problem(HttpProblem problem) {
    return response(api.error(problem.status().intValue(), String.valueOf(problem.getMessage())));
  }

  private static RemoteApi.Request request(Call call, byte[] body) {
    Map<String, String> headers = new HashMap<>();
    call.request().getHeaders().forEach(each -> headers.put(each.lowercaseName(), each.value()));
    return new RemoteApi.Request(
        call.request().method().value(),
        List.of(call.variable("path").split("/", -1)),
        call.request().getUri().query().toMap(),
        headers,
        call.request().entity().getContentType().mediaType().toString(),
        () -> body);
  }

  private CompletionStage<HttpResponse> respond(Call call, Reply reply) {
    if (reply.answer() instanceof RemoteApi.Change change) {
      return perform(call, reply.server(), change)
          .thenApply(result -> withTimeNote(call, response(result)));
    }
    if (reply.answer() instanceof RemoteApi.Feed feed) {
      HttpResponse response =
          streams.respond(
              call, ContentTypes.parse(feed.contentType()), parts(call, reply.server(), feed));
      return Responses.completed(withTimeNote(call, response));
    }
    return Responses.completed(response((RemoteApi.Response) reply.answer()));
  }

  private CompletionStage<RemoteApi.Response> perform(
      Call call, RemoteApi.Server server, RemoteApi.Change change) {
    ShellSession session = shells.session(call, null, null, false);
    return session
        .execute(change.line())
        .thenApply(ShellSession.ShellReply::output)
        .exceptionally(
            failure -> {
              session.effects().onFailure(failure);
              return ShellAnswer.NOTHING;
            })
        .thenApply(output -> outcome(change, session.effects(), output))
        .thenCompose(outcome -> queryIfServedBy(call, server, outcome, api.error(503, RELOADED)));
  }

  /** Reads from the run, unless it has been reloaded and so has another server. */
  private <T> CompletionStage<T> queryIfServedBy(
      Call call, RemoteApi.Server server, Supplier<T> read, T ifReloaded) {
    return call.query(run -> run.remote(api).equals(server) ? read.get() : ifReloaded);
  }

  /**
   * Clients take a 4xx status to mean that nothing has changed, so a problem after the change is
   * only a warning.
   *
   * @throws CompletionException if the server has failed before any change, for the same status as
   *     on other routes
   */
  private static Supplier<RemoteApi.Response> outcome(
      RemoteApi.Change change, LineEffects effects, ShellAnswer output) {
    Optional<String> error = output.exitCode() == 0 ? Optional.empty() : Optional.of(output.err());
    if (effects.hasChangedCluster()) {
      List<String> warnings =
          effects
              .failure()
              .map(ShellSession::reason)
              .or(() -> error)
              .map(problem -> "the change is recorded, but has not completed: " + problem)
              .stream()
              .toList();
      return () -> change.onMade().get().withWarnings(warnings);
    }
    if (effects.failure().isPresent()) {
      throw new CompletionException(effects.failure().get());
    }
    return () -> error.map(change.onRefused()).orElseGet(change.onMade());
  }

  /** The stream ends if the run is unloaded; clients then connect again. */
  private Source<ByteString, NotUsed> parts(
      Call call, RemoteApi.Server server, RemoteApi.Feed feed) {
    RemoteApi.Part end = new RemoteApi.Part("", true);
    return Source.tick(Duration.ZERO, POLL_INTERVAL, feed)
        .mapAsync(
            1,
            tick -> queryIfServedBy(call, server, feed.next(), end).exceptionally(failure -> end))
        .takeWhile(part -> !part.isLast(), true)
        .map(part -> ByteString.fromString(part.text()))
        .filterNot(ByteString::isEmpty)
        .keepAlive(CONFIRM_INTERVAL, ByteString::emptyByteString)
        .mapMaterializedValue(ticks -> NotUsed.getInstance());
  }

  private static HttpResponse withTimeNote(Call call, HttpResponse response) {
    return DrillPacer.isStepped(call) && !call.isTrainer()
        ? response.addHeader(warning(STEPPED))
        : response;
  }

  private static HttpHeader warning(String message) {
    return RawHeader.create("Warning", RemoteApi.warning(message));
  }

  private static HttpResponse response(RemoteApi.Response result) {
    return HttpResponse.create()
        .withStatus(result.status())
        .addHeaders(result.warnings().stream().map(RemoteApiEndpoint::warning).toList())
        .withEntity(ContentTypes.parse(result.contentType()), ByteString.fromString(result.body()));
  }
}
