package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.http.ShellSession.Printed;
import dev.skew.serve.sandbox.Sandboxes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.ws.Message;
import org.apache.pekko.http.javadsl.model.ws.TextMessage;
import org.apache.pekko.http.javadsl.model.ws.WebSocketUpgrade;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/**
 * The shell of whoever is on call: a line in, what it prints out, over one connection or many.
 *
 * @param drill answers what is said there and not typed
 */
record ShellEndpoints(Sandboxes sandboxes, ActorSystem<?> system, DrillEndpoints drill) {

  /** In characters: enough to be told that a shell takes less. */
  private static final long LONGEST_LINE = 100_000;

  private static final Duration LINE_PATIENCE = Duration.ofSeconds(10);

  List<Endpoint> all() {
    String path = "/api/sandboxes/{id}/shell";
    return List.of(
        new Endpoint(POST, path, Access.ON_CALL, this::type),
        new Endpoint(GET, path, Access.ON_CALL, this::connect));
  }

  /**
   * A line.
   *
   * @param session whose variables and place it has; each without one is on its own
   */
  record Typed(@Nullable String line, @Nullable String session) {}

  private CompletionStage<HttpResponse> type(Call call) {
    return call.json(Typed.class)
        .thenCompose(
            typed -> {
              if (typed.line() == null) {
                throw Problem.badRequest("line is required; send help to list the shell commands");
              }
              return type(call, session(call, Optional.ofNullable(typed.session())), typed.line());
            })
        .thenApply(printed -> Bodies.json(fields(printed)));
  }

  private CompletionStage<Printed> type(Call call, ShellSession session, String line) {
    return drill
        .answer(call, line)
        .map(
            said ->
                said.thenCombine(
                    session.type(""), (answer, now) -> new Printed(answer, now.prompt(), false)))
        .orElseGet(() -> session.type(line));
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
    ShellSession session = session(call, call.parameter("session"));
    Materializer materializer = call.materializer();
    Flow<Message, Message, NotUsed> conversation =
        Flow.<Message>create()
            .filter(Message::isText)
            .mapAsync(1, message -> text(message.asTextMessage(), materializer))
            .mapAsync(1, line -> type(call, session, line))
            .takeWhile(printed -> !printed.isLeft(), true)
            .map(printed -> TextMessage.create(JsonText.object(fields(printed))));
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

  private ShellSession session(Call call, Optional<String> name) {
    // A trainer's session is another one than that of somebody on call, whatever its name.
    String own = call.role() + " " + name.orElseGet(() -> UUID.randomUUID().toString());
    return new ShellSession(sandboxes, system, call.id(), own, call.role());
  }

  private static JsonText.Content fields(Printed printed) {
    return json -> {
      json.writeStringField("out", printed.answer().out());
      json.writeStringField("err", printed.answer().err());
      json.writeNumberField("exitCode", printed.answer().exitCode());
      json.writeStringField("prompt", printed.prompt());
    };
  }
}
