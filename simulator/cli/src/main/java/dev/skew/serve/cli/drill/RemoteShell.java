package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.training.live.Session;
import dev.skew.training.progress.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A shell in a sandbox on a server. */
final class RemoteShell implements Session {

  private final RemoteSandbox sandbox;
  private final ChannelWatch channel;
  private final String session = UUID.randomUUID().toString();
  private final AtomicInteger noticesSeen = new AtomicInteger();
  private String prompt = "";
  private boolean hasExited;
  private volatile boolean isOver;

  /**
   * @throws BadInputException if the server is unreachable
   */
  RemoteShell(RemoteSandbox sandbox) {
    this.sandbox = sandbox;
    this.channel = new ChannelWatch(sandbox);
    post("/shell", Map.of("line", "", "session", session));
  }

  private JsonNode post(String path, Map<String, ?> body) {
    JsonNode reply = sandbox.post(path, body);
    prompt = reply.path("prompt").asText();
    hasExited = reply.path("left").asBoolean();
    if (reply.path("over").asBoolean()) {
      isOver = true;
    }
    return reply;
  }

  @Override
  public String prompt() {
    return prompt;
  }

  @Override
  public boolean hasExited() {
    return hasExited;
  }

  @Override
  public boolean hasEnded() {
    return isOver;
  }

  /** Runs a line in one request, for non-interactive input. */
  ShellAnswer type(String line) {
    try {
      JsonNode reply = post("/shell", Map.of("line", line, "session", session));
      return new ShellAnswer(
          reply.path("out").asText(), reply.path("err").asText(), reply.path("exitCode").asInt());
    } catch (BadInputException e) {
      return failed(line, e);
    }
  }

  @Override
  public int run(String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    try {
      JsonNode reply =
          post("/shell", Map.of("line", line, "session", session, "interactive", true));
      output.accept(chunks(reply));
      while (reply.path("running").asBoolean()) {
        reply =
            post(
                "/shell/continue",
                Map.of("session", session, "interrupt", isInterrupted.getAsBoolean()));
        output.accept(chunks(reply));
      }
      return reply.path("exitCode").asInt();
    } catch (BadInputException e) {
      output.accept(failed(line, e));
      return 1;
    }
  }

  /** {@code exit} must work even if the server is unreachable. */
  private ShellAnswer failed(String line, BadInputException e) {
    hasExited = line.strip().equals("exit");
    return ShellAnswer.failure(1, String.valueOf(e.getMessage()));
  }

  private static ShellAnswer chunks(JsonNode reply) {
    List<ShellAnswer.Chunk> chunks = new ArrayList<>();
    for (JsonNode each : reply.path("chunks")) {
      boolean isError = each.path("stream").asText().equals("err");
      chunks.add(new ShellAnswer.Chunk(isError, each.path("text").asText()));
    }
    return new ShellAnswer(chunks, 0);
  }

  @Override
  public Completion complete(String line, int cursor) {
    try {
      JsonNode reply =
          sandbox.post(
              "/shell/completions", Map.of("line", line, "cursor", cursor, "session", session));
      return new Completion(
          reply.path("start").asInt(),
          reply.path("candidates").valueStream().map(JsonNode::asText).toList());
    } catch (BadInputException e) {
      return new Completion(cursor, List.of()); // the next command reports the problem
    }
  }

  @Override
  public List<Notice> poll() {

    try {
      JsonNode reply = sandbox.get("/notices?after=" + noticesSeen.get());
      List<Notice> unseen = reply.path("notices").valueStream().map(Notice::read).toList();
      List<Notice> messages = channel.take();
      noticesSeen.addAndGet(unseen.size());
      if (unseen.stream().anyMatch(each -> each.kind() == Notice.Kind.END)) {
        isOver = true;
      }
      return Stream.concat(messages.stream(), unseen.stream())
          .sorted(Comparator.comparingLong(Notice::atNanos))
          .toList();
    } catch (BadInputException e) {
      return List.of(); // the notices are delivered when the server is back
    }
  }
}
