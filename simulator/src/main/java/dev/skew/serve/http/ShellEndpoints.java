package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.Shell;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.http.ShellSession.Printed;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.training.Notice;
import java.io.IOException;
import java.time.Duration;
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
import org.jspecify.annotations.Nullable;

/** The on-call shell over HTTP and WebSocket, with what a terminal needs around it. */
record ShellEndpoints(Skipper skipper, DrillEndpoints drill, FinalScores scores, SqlQueue sql) {

  /** In characters: enough to be told that a shell takes less. */
  private static final long LONGEST_LINE = 100_000;

  private static final Duration LINE_PATIENCE = Duration.ofSeconds(10);

  List<Endpoint> all() {
    String path = "/api/sandboxes/{id}/shell";
    return List.of(
        new Endpoint(POST, path, Access.ON_CALL, this::type),
        new Endpoint(GET, path, Access.ON_CALL, this::connect),
        new Endpoint(POST, path + "/continue", Access.ON_CALL, this::resume),
        new Endpoint(POST, path + "/completions", Access.ON_CALL, this::complete),
        new Endpoint(GET, "/api/sandboxes/{id}/notices", Access.ON_CALL, this::notices));
  }

  /**
   * A line.
   *
   * @param session whose variables and place it has; each without one is on its own
   * @param interactive whether the client is a terminal, which shows output as it is produced
   */
  record Typed(
      @Nullable String line, @Nullable String session, @Nullable String who, boolean interactive) {}

  private CompletionStage<HttpResponse> type(Call call) {
    return call.json(Typed.class).thenCompose(typed -> type(call, typed)).thenApply(Bodies::json);
  }

  private CompletionStage<JsonText.Content> type(Call call, Typed typed) {
    String line = typed.line();
    if (line == null) {
      throw Problem.badRequest("line is required; send help to list the shell commands");
    }
    if (typed.interactive()) {
      Problem.required(typed.session(), "session", "the name under which the command continues");
    }
    ShellSession session = session(call, typed.session(), typed.who(), typed.interactive());
    if (typed.interactive() && Shell.isUnfinished(line)) {
      return session
          .type("")
          .thenApply(
              printed ->
                  json -> {
                    write(json, printed, true);
                    json.writeBooleanField("incomplete", true);
                  });
    }
    return session.type(line).thenCompose(printed -> reply(call, printed, typed.interactive()));
  }

  /** Asks for more output of a running command, or interrupts it as Ctrl-C does. */
  record Resumed(@Nullable String session, @Nullable String who, boolean interrupt) {}

  private CompletionStage<HttpResponse> resume(Call call) {
    return call.json(Resumed.class)
        .thenCompose(
            order -> {
              String name =
                  Problem.required(order.session(), "session", "the session of the command");
              return session(call, name, order.who(), true).resume(order.interrupt());
            })
        .thenApply(printed -> Bodies.json(json -> write(json, printed, true)));
  }

  /** A line that is being edited. The cursor is at its end by default. */
  record Begun(@Nullable String line, @Nullable Integer cursor, @Nullable String session) {}

  private CompletionStage<HttpResponse> complete(Call call) {
    return call.json(Begun.class)
        .thenCompose(
            begun -> {
              String line = Problem.required(begun.line(), "line", "the text to complete");
              int cursor = begun.cursor() == null ? line.length() : begun.cursor();
              if (cursor < 0 || cursor > line.length()) {
                throw Problem.badRequest(
                    "cursor must be between 0 and %d, got %d".formatted(line.length(), cursor));
              }
              return session(call, begun.session(), null, true)
                  .withShell(shell -> shell.complete(line, cursor));
            })
        .thenApply(
            completion ->
                Bodies.json(
                    json -> {
                      json.writeNumberField("start", completion.start());
                      JsonText.strings(json, "candidates", completion.candidates());
                    }));
  }

  private CompletionStage<HttpResponse> notices(Call call) {
    String after = call.parameter("after").orElse("0");
    if (!after.matches("\\d{1,9}")) {
      throw Problem.badRequest("after must be the number of notices to omit, got " + after);
    }
    return skipper
        .sandboxes()
        .look(call.id(), world -> world.notices(call.sandbox().handling()))
        .thenApply(all -> all.stream().skip(Integer.parseInt(after)).toList())
        .thenApply(news -> Bodies.json(json -> write(json, news)));
  }

  /** One session over a WebSocket: a line in each frame, and an object for each line. */
  private CompletionStage<HttpResponse> connect(Call call) {
    WebSocketUpgrade upgrade =
        call.request()
            .getAttribute(AttributeKeys.webSocketUpgrade)
            .orElseThrow(
                () ->
                    new Problem(
                        StatusCodes.UPGRADE_REQUIRED,
                        "WebSocket upgrade required; use POST to run a single command"));
    String name = call.parameter("session").orElseGet(() -> UUID.randomUUID().toString());
    Materializer materializer = call.materializer();
    Flow<Message, Message, NotUsed> conversation =
        Flow.<Message>create()
            .filter(Message::isText)
            .mapAsync(1, message -> text(message.asTextMessage(), materializer))
            .mapAsync(1, line -> session(call, name, null, false).type(line))
            .takeWhile(printed -> !printed.isLeft(), true)
            .mapAsync(1, printed -> reply(call, printed, false))
            .map(fields -> TextMessage.create(JsonText.object(fields)));
    return Answers.now(upgrade.handleMessagesWith(conversation));
  }

  private static CompletionStage<String> text(TextMessage message, Materializer materializer) {
    return message
        .getStreamedText()
        .limitWeighted(LONGEST_LINE, part -> (long) part.length())
        .completionTimeout(LINE_PATIENCE)
        .runFold(new StringBuilder(), StringBuilder::append, materializer)
        .thenApply(StringBuilder::toString);
  }

  private ShellSession session(
      Call call, @Nullable String name, @Nullable String who, boolean isInteractive) {
    // A trainer's session is another one than that of somebody on call, whatever its name.
    String own = call.role() + " " + (name == null ? UUID.randomUUID() : name);
    DrillTools tools =
        new DrillTools(skipper.sandboxes(), drill, call, DrillEndpoints.named(call, who));
    return new ShellSession(skipper, tools, sql, own, isInteractive);
  }

  /** Adds the score once a self-paced drill has ended. */
  private CompletionStage<JsonText.Content> reply(
      Call call, Printed printed, boolean isInteractive) {
    CompletionStage<Optional<String>> score =
        printed.isOver() && !isInteractive && call.sandbox().plan().training() != null
            ? scores.of(call.id())
            : CompletableFuture.completedFuture(Optional.empty());
    return score.thenApply(
        stored ->
            json -> {
              write(json, printed, isInteractive);
              if (stored.isPresent()) {
                json.writeFieldName("score");
                json.writeRawValue(stored.get());
              }
            });
  }

  private static void write(JsonGenerator json, Printed printed, boolean isInteractive)
      throws IOException {
    json.writeStringField("out", printed.answer().out());
    json.writeStringField("err", printed.answer().err());
    json.writeNumberField("exitCode", printed.answer().exitCode());
    json.writeStringField("prompt", printed.prompt());
    json.writeBooleanField("left", printed.isLeft());
    json.writeNumberField("virtualSeconds", JsonNumbers.seconds(printed.nowNanos()));
    json.writeBooleanField("over", printed.isOver());
    if (isInteractive) {
      json.writeBooleanField("running", printed.isRunning());
      JsonText.objects(json, "chunks", printed.answer().chunks(), ShellEndpoints::write);
    } else {
      write(json, printed.notices());
    }
  }

  private static void write(JsonGenerator json, ShellAnswer.Chunk chunk) throws IOException {
    json.writeStringField("stream", chunk.isError() ? "err" : "out");
    json.writeStringField("text", chunk.text());
  }

  private static void write(JsonGenerator json, List<Notice> notices) throws IOException {
    JsonText.objects(json, "notices", notices, (out, notice) -> notice.writeTo(out));
  }
}
