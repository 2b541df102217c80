package dev.skew.serve.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.syntax.Escapes;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.server.RemoteSandbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.ws.BinaryMessage;
import org.apache.pekko.http.javadsl.model.ws.Message;
import org.apache.pekko.http.javadsl.model.ws.WebSocketUpgrade;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A real {@code kubectl exec}, which runs as the same line in the sandbox's shell. The first byte
 * of each WebSocket message names its channel.
 */
record PodExec(RemoteSandbox sandbox, String namespace, String pod, Query query) {

  static final Pattern PATH =
      Pattern.compile("/api/v1/namespaces/(?<namespace>[a-z0-9-]+)/pods/(?<pod>[a-z0-9.-]+)/exec");

  private static final List<String> PROTOCOLS = List.of("v5.channel.k8s.io", "v4.channel.k8s.io");
  private static final int STDOUT = 1;
  private static final int STDERR = 2;
  private static final int STATUS = 3;

  /**
   * Empty if the client offers no known protocol.
   *
   * @param blocking waits for the server
   */
  Optional<HttpResponse> accept(WebSocketUpgrade upgrade, Executor blocking) {
    Source<Message, NotUsed> output =
        Source.lazyCompletionStage(() -> CompletableFuture.supplyAsync(this::run, blocking))
            .mapConcat(this::messages);
    Flow<Message, Message, NotUsed> flow = Flow.fromSinkAndSource(Sink.<Message>ignore(), output);
    return StreamSupport.stream(upgrade.getRequestedProtocols().spliterator(), false)
        .filter(PROTOCOLS::contains)
        .findFirst()
        .map(protocol -> upgrade.handleMessagesWith(flow, protocol));
  }

  private ShellAnswer run() {
    if (isSet("stdin") && !isSet("tty")) {
      return new ShellAnswer(
          "",
          "skew connect passes no input to a container; remove -i, or use the drill's shell\n",
          1);
    }
    try {
      JsonNode reply = sandbox.post("/shell", Map.of("line", line()));
      return new ShellAnswer(
          reply.path("out").asText(), reply.path("err").asText(), reply.path("exitCode").asInt(1));
    } catch (BadInputException e) {
      return new ShellAnswer("", e.getMessage() + "\n", 1);
    }
  }

  private String line() {
    List<String> words = new ArrayList<>(List.of("kubectl", "exec", "pod/" + pod, "-n", namespace));
    query.get("container").ifPresent(name -> words.addAll(List.of("-c", name)));
    words.add("--");
    // Query.getAll would reverse their order.
    query.toList().stream()
        .filter(each -> each.first().equals("command"))
        .forEach(each -> words.add(each.second()));
    return words.stream().map(Escapes::quote).collect(Collectors.joining(" "));
  }

  private boolean isSet(String parameter) {
    return query.getOrElse(parameter, "").matches("(?i)true|1");
  }

  private List<Message> messages(ShellAnswer answer) {
    List<Message> messages = new ArrayList<>();
    if (isSet("stdout")) {
      messages.add(
          message(STDOUT, isSet("tty") ? answer.text().replace("\n", "\r\n") : answer.out()));
    }
    if (isSet("stderr") && !isSet("tty")) {
      messages.add(message(STDERR, answer.err()));
    }
    messages.add(message(STATUS, JsonText.object(json -> writeStatus(json, answer.exitCode()))));
    return messages;
  }

  private static Message message(int channel, String text) {
    return BinaryMessage.create(ByteString.fromString((char) channel + text, UTF_8));
  }

  private static void writeStatus(JsonObject json, int exitCode) {
    json.put("status", exitCode == 0 ? "Success" : "Failure");
    if (exitCode != 0) {
      json.put("reason", "NonZeroExitCode")
          .putObject("details", Optional.of(exitCode), PodExec::writeCause);
    }
  }

  private static void writeCause(JsonObject details, int exitCode) {
    details.putObjects(
        "causes",
        List.of(exitCode),
        (cause, code) -> cause.put("reason", "ExitCode").put("message", code.toString()));
  }
}
