package dev.skew.serve.cli.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stub server holds an attempt without a score, which a real one does only for a moment. */
class RemoteTrainingTest {

  private static final String SCORE = "/api/sandboxes/last/drill/score";
  private static final String START = "/api/course/attempts";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private volatile String state = "over";

  RemoteTrainingTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextDrillWaitsForTheScoreOfAnAttemptThatHasEnded(boolean abandons) {
    assertThat(train(abandons)).contains("is being scored").doesNotContain("--abandon");
    assertThat(requests).containsSubsequence(SCORE, START);
  }

  @Test
  void anAttemptThatHasNotEndedIsKept() {
    state = "running";

    assertThat(train(/* abandons= */ false)).contains("has not ended", "--abandon");
    assertThat(requests).doesNotContain(SCORE, START);
  }

  private String train(boolean abandons) {
    String address = "http://localhost:" + server.getAddress().getPort();
    List<String> words =
        new ArrayList<>(List.of("train", "--server", address, "--token", "skew_" + "a".repeat(43)));
    if (abandons) {
      words.add("--abandon");
    }
    return Terminal.real().type(words.toArray(String[]::new)).err();
  }

  /** Refuses to start the next drill, which ends the command. */
  private void respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(path);
    String body =
        switch (path) {
          case "/api/me" -> "{'name': 'ann'}";
          case "/api/sandboxes" ->
              "{'sandboxes': [{'id': 'last', 'attempt': true, 'owner': 'ann', 'scored': false}]}";
          case "/api/sandboxes/last" -> "{'state': '%s'}".formatted(state);
          default -> "{}";
        };
    exchange.sendResponseHeaders(path.equals(START) ? 409 : 200, 0);
    exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }
}
