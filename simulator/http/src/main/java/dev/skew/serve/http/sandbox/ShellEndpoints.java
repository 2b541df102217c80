package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.Foreground;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.routing.Streams;
import dev.skew.serve.http.sandbox.ShellSession.ShellReply;
import dev.skew.serve.http.telemetry.SqlQueue;
import dev.skew.serve.journal.JournalProbe;
import dev.skew.serve.sandbox.ShellSessionId;
import dev.skew.training.progress.Notice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.ws.Message;
import org.apache.pekko.http.javadsl.model.ws.TextMessage;
import org.apache.pekko.http.javadsl.model.ws.WebSocketUpgrade;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Endpoints of the on-call shell over HTTP and WebSocket, with completion and notices. */
public record ShellEndpoints(
    DrillPacer pacer, FinalScores scores, SqlQueue sql, JournalProbe probe) {

  /** Above the shell's own limit, so that the shell reports an overlong line. */
  private static final long MAX_LINE_LENGTH = 100_000;

  private static final Duration LINE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(2);

  /** With the APIs for real clients, whose changes run in a shell. */
  public List<Endpoint> all(Streams streams) {
    List<Endpoint> all = new ArrayList<>(own());
    for (RemoteApi api : RemoteApi.all()) {
      all.addAll(new RemoteApiEndpoint(api, this, streams, new ChangeQueue()).all());
    }
    return all;
  }

  private List<Endpoint> own() {
    String path = "/api/sandboxes/{id}/shell";
    return List.of(
        Access.ON_CALL.post(path, ExecuteRequest.class, this::execute),
        Access.ON_CALL.get(path, this::connect),
        Access.ON_CALL.post(path + "/continue", ContinueRequest.class, this::resume),
        Access.ON_CALL.post(path + "/completions", CompletionRequest.class, this::complete),
        Access.ON_CALL.get("/api/sandboxes/{id}/notices", this::notices));
  }

  /**
   * A command line to run.
   *
   * @param session the session whose variables and current host it uses; a new one by default
   * @param interactive whether the client is a terminal, which shows output as it is produced
   */
  record ExecuteRequest(
      @Nullable String line, @Nullable String session, @Nullable String who, boolean interactive) {}

  private CompletionStage<HttpResponse> execute(Call call, ExecuteRequest request) {
    String line = request.line();
    if (line == null) {
      throw HttpProblem.badRequest("line is required; send help to list the shell commands");
    }
    if (request.interactive()) {
      HttpProblem.required(
          request.session(), "session", "the name under which the command continues");
    }
    ShellSession session = session(call, request.session(), request.who(), request.interactive());
    CompletionStage<Boolean> isUnfinished =
        request.interactive() && Shell.isUnfinished(line)
            ? session.withShell(shell -> !Foreground.isPrompt(shell.prompt()))
            : CompletableFuture.completedFuture(false);
    return isUnfinished.thenCompose(
        waits ->
            session
                .execute(waits ? "" : line)
                .thenCompose(output -> reply(call, output, request.interactive()))
                .thenApply(fields -> Bodies.json(waits ? incomplete(fields) : fields)));
  }

  private static JsonObject.Fields incomplete(JsonObject.Fields fields) {
    return json -> {
      fields.writeTo(json);
      json.put("incomplete", true);
    };
  }

  /** Requests more output of a running command, or interrupts it as Ctrl-C does. */
  record ContinueRequest(@Nullable String session, @Nullable String who, boolean interrupt) {}

  private CompletionStage<HttpResponse> resume(Call call, ContinueRequest request) {
    String name = HttpProblem.required(request.session(), "session", "the session of the command");
    return session(call, name, request.who(), true)
        .resume(request.interrupt())
        .thenApply(output -> Bodies.json(json -> write(json, output, true)));
  }

  /** A line to complete. The cursor is at its end by default. */
  record CompletionRequest(
      @Nullable String line, @Nullable Integer cursor, @Nullable String session) {}

  private CompletionStage<HttpResponse> complete(Call call, CompletionRequest request) {
    String line = HttpProblem.required(request.line(), "line", "the text to complete");
    int cursor = request.cursor() == null ? line.length() : request.cursor();
    if (cursor < 0 || cursor > line.length()) {
      throw HttpProblem.badRequest(
          "cursor must be between 0 and %d, got %d".formatted(line.length(), cursor));
    }
    return session(call, request.session(), null, true)
        .withShell(shell -> shell.complete(line, cursor))
        .thenApply(
            completion ->
                Bodies.json(
                    json ->
                        json.put("start", completion.start())
                            .put("candidates", completion.candidates())));
  }

  private CompletionStage<HttpResponse> notices(Call call) {
    String after = call.parameter("after").orElse("0");
    if (!after.matches("\\d{1,9}")) {
      throw HttpProblem.badRequest("after must be the number of notices to omit, got " + after);
    }
    return call.query(world -> world.notices(call.sandbox().activity()))
        .thenApply(all -> all.stream().skip(Integer.parseInt(after)).toList())
        .thenApply(unseen -> Bodies.json(json -> write(json, unseen)));
  }

  /**
   * Runs a session over a WebSocket, with one line per incoming frame and one JSON reply per line.
   */
  private CompletionStage<HttpResponse> connect(Call call) {
    WebSocketUpgrade upgrade =
        call.request()
            .getAttribute(AttributeKeys.webSocketUpgrade)
            .orElseThrow(
                () ->
                    new HttpProblem(
                        StatusCodes.UPGRADE_REQUIRED,
                        "WebSocket upgrade required; use POST to run a single command"));
    String name = call.parameter("session").orElseGet(() -> UUID.randomUUID().toString());
    Materializer materializer = call.materializer();
    Flow<Message, Message, NotUsed> flow =
        Flow.<Message>create()
            .merge(untilShutOut(call), /* eagerComplete= */ true)
            .filter(Message::isText)
            .mapAsync(1, message -> text(message.asTextMessage(), materializer))
            .mapAsync(1, line -> call.confirmAccess().thenApply(confirmed -> line))
            .mapAsync(1, line -> session(call, name, null, false).execute(line))
            .onErrorComplete(Call::isAccessLost)
            .takeWhile(output -> !output.hasExited(), true)
            .mapAsync(1, output -> reply(call, output, false))
            .map(fields -> TextMessage.create(JsonText.object(fields)));
    return Responses.completed(upgrade.handleMessagesWith(flow));
  }

  /** Emits nothing, and completes when the caller's link is withdrawn, to close an idle socket. */
  private static Source<Message, ?> untilShutOut(Call call) {
    return Source.tick(CONFIRM_INTERVAL, CONFIRM_INTERVAL, call)
        .mapAsync(1, Call::isShutOut)
        .takeWhile(isShutOut -> !isShutOut)
        .mapConcat(confirmed -> List.<Message>of());
  }

  private static CompletionStage<String> text(TextMessage message, Materializer materializer) {
    return message
        .getStreamedText()
        .limitWeighted(MAX_LINE_LENGTH, part -> (long) part.length())
        .completionTimeout(LINE_TIMEOUT)
        .runFold(new StringBuilder(), StringBuilder::append, materializer)
        .thenApply(StringBuilder::toString);
  }

  ShellSession session(
      Call call, @Nullable String name, @Nullable String who, boolean isInteractive) {
    ShellSessionId id =
        name == null ? null : ShellSessionId.of(call.isTrainer(), call.author().person(), name);
    ShellJournal journal =
        new ShellJournal(() -> probe.check().thenApply(JournalProbe.Result::isWritable), call);
    DrillTools tools = new DrillTools(journal, call, DrillEndpoints.responderName(call, who));
    return new ShellSession(pacer, tools, sql, id, isInteractive);
  }

  /** Adds the score once a solo drill has ended. */
  private CompletionStage<JsonObject.Fields> reply(
      Call call, ShellReply output, boolean isInteractive) {
    CompletionStage<Optional<String>> score =
        output.isOver()
                && !isInteractive
                && call.sandbox().plan().isDrill()
                && !call.sandbox().plan().hasHost()
            ? scores.of(call.id())
            : CompletableFuture.completedFuture(Optional.empty());
    return score.thenApply(
        stored ->
            json -> {
              write(json, output, isInteractive);
              json.putIfPresent("score", stored.map(JsonObject.Raw::new));
            });
  }

  private static void write(JsonObject json, ShellReply output, boolean isInteractive) {
    json.put("out", output.output().out())
        .put("err", output.output().err())
        .put("exitCode", output.output().exitCode())
        .put("prompt", output.prompt())
        .put("left", output.hasExited())
        .putSeconds("virtualSeconds", output.nowNanos())
        .put("over", output.isOver());
    if (isInteractive) {
      json.put("running", output.isRunning())
          .putObjects("chunks", output.output().chunks(), ShellEndpoints::write);
    } else {
      write(json, output.notices());
    }
  }

  private static void write(JsonObject json, ShellAnswer.Chunk chunk) {
    json.put("stream", chunk.isError() ? "err" : "out").put("text", chunk.text());
  }

  private static void write(JsonObject json, List<Notice> notices) {
    json.putObjects("notices", notices, (out, notice) -> notice.writeTo(out));
  }
}
