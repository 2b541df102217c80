package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShellEndpointsTest {

  private RunningServer server;
  private String sandbox;
  private String onCall;

  @BeforeAll
  void start(@TempDir Path folder) {
    server = new RunningServer(folder, "");
    JsonNode made = server.sandboxAt("partition-tolerance", 20, ", \"drill\": true");
    sandbox = "/api/sandboxes/" + made.get("id").asText();
    onCall = made.get("tokens").get("onCall").asText();
    server.ask(
        "POST", sandbox + "/clock", "{\"speed\": 5}", made.get("tokens").get("trainer").asText());
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode type(String line) {
    return type(sandbox, onCall, line);
  }

  private JsonNode type(String path, String token, String line) {
    String body = new ObjectMapper().createObjectNode().put("line", line).toString();
    return RunningServer.json(server.ask("POST", path + "/shell", body, token));
  }

  @Test
  void toolsReadTheLivingCluster() {
    assertThat(type("etcdctl member list | wc -l").get("out").asText().strip()).isEqualTo("5");
    assertThat(type("etcdtcl member list").get("err").asText()).contains("did you mean etcdctl");
  }

  @Test
  void aLineContinuesAfterItsQueries() {
    JsonNode reply = type("sql 'SELECT 6 * 7' | grep -c 42; sql 'SELECT nothing'; echo $?");

    assertThat(reply.get("out").asText()).isEqualTo("1\n1\n");
    assertThat(reply.get("err").asText()).startsWith("ERROR: 1:");
  }

  /** Leadership moves after a heartbeat or two: the line waits for that. */
  @Test
  void whatChangesTheClusterIsDoneAndAnswered() {
    JsonNode made = server.sandboxAt("plain-cluster", 5, "");
    String healthy = "/api/sandboxes/" + made.get("id").asText();
    String follower = membersWith(healthy, "false, false").get(0);
    server.post(healthy + "/clock", "{\"speed\": 1}");

    JsonNode moved = type(healthy, "", "etcdctl move-leader " + follower);

    assertThat(moved.get("out").asText()).as(moved.toString()).startsWith("Leadership transferred");
    assertThat(membersWith(healthy, "true, false")).containsExactly(follower);
  }

  /** IDs of the members with these values in the columns "is leader" and "is learner". */
  private List<String> membersWith(String path, String flags) {
    return type(path, "", "etcdctl endpoint status --cluster")
        .get("out")
        .asText()
        .lines()
        .filter(line -> line.contains(flags))
        .map(line -> line.split(", ", -1)[1])
        .toList();
  }

  @Test
  void onCallMayOperateButNotInjectFaults() {
    assertThat(type("kubectl cordon etcd-4").get("exitCode").asInt()).isZero();
    assertThat(type("chaos node crash --nodes etcd-1").get("err").asText())
        .contains("only the trainer can inject faults");
  }

  @Test
  void aConversationGoesOverAWebSocket() throws InterruptedException, IOException {
    BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            frames.add(data.toString());
            socket.request(1);
            return CompletableFuture.completedFuture(data);
          }
        };
    URI uri = URI.create(server.uri(sandbox + "/shell").toString().replace("http:", "ws:"));
    WebSocket socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .header("Authorization", "Bearer " + onCall)
            .buildAsync(uri, listener)
            .join();

    socket.sendText("runbook conflicts done 3", true).join();
    assertThat(answer(frames).get("out").asText())
        .contains("[x]  3  Review the conflict resolution policy");
    socket.sendText("ssh etcd-0", true).join();
    assertThat(answer(frames).get("prompt").asText()).isEqualTo("oncall@etcd-0:~$ ");
    socket.sendText("date +%Y", true).join();
    assertThat(answer(frames).get("out").asText()).isEqualTo("2026\n");
    socket.abort();
  }

  private static JsonNode answer(BlockingQueue<String> frames)
      throws InterruptedException, IOException {
    return new ObjectMapper().readTree(String.valueOf(frames.poll(30, TimeUnit.SECONDS)));
  }
}
