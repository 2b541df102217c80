package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShellEndpointsIT {

  private static final String RESTART = "ssh etcd-2 sudo systemctl restart etcd; echo passed";

  private RunningServer server;
  private String sandbox;
  private String onCall;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
    JsonNode created = server.sandboxAt("partition-tolerance", 20, ", \"drill\": true");
    sandbox = "/api/sandboxes/" + created.get("id").asText();
    onCall = created.get("tokens").get("onCall").asText();
    server.send(
        "POST",
        sandbox + "/clock",
        "{\"speed\": 5}",
        created.get("tokens").get("trainer").asText());
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode shell(String line) {
    return shell(sandbox, onCall, line);
  }

  private JsonNode shell(String path, String token, String line) {
    String body = new ObjectMapper().createObjectNode().put("line", line).toString();
    return RunningServer.json(server.send("POST", path + "/shell", body, token));
  }

  @Test
  void toolsReadTheRunningCluster() {
    assertThat(shell("etcdctl member list | wc -l").get("out").asText().strip()).isEqualTo("5");
    assertThat(shell("etcdtcl member list").get("err").asText()).contains("did you mean etcdctl");
  }

  @Test
  void aLineContinuesAfterItsQueries() {
    JsonNode reply = shell("sql 'SELECT 6 * 7' | grep -c 42; sql 'SELECT nothing'; echo $?");

    assertThat(reply.get("out").asText()).isEqualTo("1\n1\n");
    assertThat(reply.get("err").asText()).startsWith("ERROR: 1:");
  }

  /** Leadership moves after a heartbeat or two, and the command waits for it. */
  @Test
  void mutatingCommandWaitsForItsResult() {
    JsonNode created = server.sandboxAt("plain-cluster", 5, "");
    String healthy = "/api/sandboxes/" + created.get("id").asText();
    String follower = membersWith(healthy, "false, false").get(0);
    server.post(healthy + "/clock", "{\"speed\": 1}");

    JsonNode moved = shell(healthy, "", "etcdctl move-leader " + follower);

    assertThat(moved.get("out").asText()).as(moved.toString()).startsWith("Leadership transferred");
    assertThat(membersWith(healthy, "true, false")).containsExactly(follower);
  }

  /** IDs of the members with these values in the columns "is leader" and "is learner". */
  private List<String> membersWith(String path, String flags) {
    return shell(path, "", "etcdctl endpoint status --cluster")
        .get("out")
        .asText()
        .lines()
        .filter(line -> line.contains(flags))
        .map(line -> line.split(", ", -1)[1])
        .toList();
  }

  @Test
  void onCallMayOperateButNotInjectFaults() {
    assertThat(shell("kubectl cordon etcd-4").get("exitCode").asInt()).isZero();
    assertThat(shell("chaos node crash --nodes etcd-1").get("err").asText())
        .contains("only the trainer can inject faults");
  }

  private WebSocket connect(String path, String token, BlockingQueue<String> frames) {
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            frames.add(data.toString());
            socket.request(1);
            return CompletableFuture.completedFuture(data);
          }
        };
    URI uri = URI.create(server.uri(path + "/shell").toString().replace("http:", "ws:"));
    return HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .header("Authorization", "Bearer " + token)
        .buildAsync(uri, listener)
        .join();
  }

  @Test
  void aPausedClockInterruptsALineThatHasOneReply() throws InterruptedException, IOException {
    JsonNode created = server.sandboxAt("plain-cluster", 5, "");
    String paused = "/api/sandboxes/" + created.get("id").asText();
    BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    WebSocket socket = connect(paused, created.at("/tokens/onCall").asText(), frames);
    socket.sendText("sleep 1; echo passed", true).join();

    for (JsonNode reply : List.of(shell(paused, "", RESTART), nextReply(frames))) {
      assertThat(reply.get("err").asText()).contains("the clock is paused");
      assertThat(reply.get("out").asText()).isEmpty();
      assertThat(reply.get("exitCode").asInt()).isEqualTo(130);
    }
    socket.abort();
    server.runTo(paused, 30, "");
    assertThat(shell(paused, "", "ssh etcd-2 systemctl is-active etcd").get("out").asText())
        .isEqualTo("active\n");
  }

  @Test
  void anInteractiveLineReportsAPauseOnceAndContinues() {
    String paused = "/api/sandboxes/" + server.sandboxAt("plain-cluster", 5, "").get("id").asText();
    Supplier<JsonNode> next = () -> server.post(paused + "/shell/continue", "{\"session\": \"s\"}");

    JsonNode first =
        server.post(
            paused + "/shell",
            JsonText.of(Map.of("line", RESTART, "session", "s", "interactive", true)));

    assertThat(first.get("err").asText()).contains("the clock is paused");
    assertThat(first.get("running").asBoolean()).isTrue();
    assertThat(next.get().get("chunks")).isEmpty();
    server.post(paused + "/clock", "{\"speed\": 5}");
    Poll.until(() -> next.get().get("out").asText().equals("passed\n"));
  }

  @Test
  void sessionWorksOverAWebSocket() throws InterruptedException, IOException {
    BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    WebSocket socket = connect(sandbox, onCall, frames);

    socket.sendText("runbook conflicts done 3", true).join();
    assertThat(nextReply(frames).get("out").asText())
        .contains("[x]  3  Review the conflict resolution policy");
    socket.sendText("ssh etcd-0", true).join();
    assertThat(nextReply(frames).get("prompt").asText()).isEqualTo("oncall@etcd-0:~$ ");
    socket.sendText("date +%Y", true).join();
    assertThat(nextReply(frames).get("out").asText()).isEqualTo("2026\n");
    socket.abort();
  }

  private static JsonNode nextReply(BlockingQueue<String> frames)
      throws InterruptedException, IOException {
    return new ObjectMapper().readTree(String.valueOf(frames.poll(30, TimeUnit.SECONDS)));
  }
}
