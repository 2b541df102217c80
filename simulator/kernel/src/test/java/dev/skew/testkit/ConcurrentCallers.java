package dev.skew.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Calls every route that changes a sandbox at the same time, spread over one or more servers. */
public final class ConcurrentCallers {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CREATE_REQUEST =
"""
{"speed": 0,
 "scenario": {"name": "three", "duration": "1h", "topology": {"nodes": [{"role": "etcd", "count": 3}]}},
 "rules": "groups: [{name: g, interval: 5s, rules: [{alert: Always, expr: vector(1)}]}]"}
""";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<URI> servers;
  private final List<CompletableFuture<JsonNode>> sent = new ArrayList<>();

  public ConcurrentCallers(List<URI> servers) {
    this.servers = servers;
  }

  /** Needs servers without sandboxes, and leaves them so. */
  public void assertEveryChangeIsAppliedOnce() {
    String sandbox =
        "/api/sandboxes/" + call("POST", "/api/sandboxes", CREATE_REQUEST).path("id").asText();
    call("POST", sandbox + "/clock", "{\"action\": \"step\", \"by\": \"15s\"}");
    Poll.until(() -> get(sandbox).path("virtualSeconds").asInt() == 15);
    String alert =
        sandbox + "/alerts/" + get(sandbox + "/alerts").findValue("fingerprint").asText();
    String silence = call("POST", sandbox + "/silences", silence(0)).findValue("id").asText();
    String recording = get(sandbox + "/recording").asText();

    repeat(4, "POST", sandbox + "/clock", i -> "{\"speed\": 0.%d}".formatted(i + 1));
    // Twenty commands, five of them sent twice.
    List<CompletableFuture<JsonNode>> commands =
        repeat(
            25,
            "POST",
            sandbox + "/commands",
            i -> "{\"id\": \"c%d\", \"command\": \"%s\"}".formatted(i % 20, delay(i % 20)));
    repeat(4, "POST", sandbox + "/shell", i -> "{\"line\": \"%s\"}".formatted(delay(20 + i)));
    repeat(4, "POST", sandbox + "/silences", ConcurrentCallers::silence);
    repeat(2, "DELETE", sandbox + "/silences/" + silence, i -> "");
    List<CompletableFuture<JsonNode>> acknowledgements =
        repeat(4, "POST", alert + "/acknowledge", i -> "{\"by\": \"user-%d\"}".formatted(i));
    repeat(4, "POST", sandbox + "/drill/claim", i -> "{\"claim\": \"nothing\"}");
    repeat(4, "POST", sandbox + "/drill/hint", i -> "{}");
    repeat(2, "POST", sandbox + "/runbooks/split-brain/steps/10", i -> "");
    repeat(2, "POST", sandbox + "/forks", i -> "{\"at\": \"1s\"}");
    repeat(2, "POST", "/api/sandboxes", i -> CREATE_REQUEST);
    repeat(2, "POST", "/api/recordings?speed=0", i -> recording);
    repeat(2, "PUT", "/api/maturity/answers", i -> "{\"playbooks\": 1}");
    sent.forEach(CompletableFuture::join);

    String history = get(sandbox + "/recording").asText();
    for (int i = 0; i < 24; i++) {
      assertThat(history).containsOnlyOnce(delay(i));
    }
    for (int i = 0; i < commands.size(); i++) {
      assertThat(commands.get(i).join()).isEqualTo(commands.get(i % 20).join());
      assertThat(commands.get(i).join().path("command").asText()).isEqualTo(delay(i % 20));
    }
    assertThat(get(sandbox + "/faults").path("faults")).hasSize(24);
    assertThat(get(sandbox + "/silences").path("silences")).hasSize(5);
    assertThat(acknowledgements.stream().map(CompletableFuture::join).distinct()).hasSize(1);
    assertThat(get(sandbox + "/drill").path("claims")).hasSize(4);
    assertThat(get(sandbox + "/drill").path("hints")).hasSize(4);
    assertDeletesAll(7);
  }

  private void assertDeletesAll(int count) {
    List<String> ids = get("/api/sandboxes").findValuesAsText("id");
    assertThat(ids).hasSize(count);
    ids.forEach(id -> repeat(1, "DELETE", "/api/sandboxes/" + id, i -> ""));
    sent.forEach(CompletableFuture::join);
    assertThat(get("/api/sandboxes").path("sandboxes")).isEmpty();
  }

  private static String delay(int number) {
    return "chaos network delay --latency " + (number + 1) + "ms --nodes etcd-0";
  }

  private static String silence(int number) {
    return "{\"matchers\": [{\"name\": \"team\", \"value\": \"t%d\"}]}".formatted(number);
  }

  private JsonNode get(String path) {
    return call("GET", path, "");
  }

  private JsonNode call(String method, String path, String body) {
    return send(method, path, body).join();
  }

  private List<CompletableFuture<JsonNode>> repeat(
      int times, String method, String path, IntFunction<String> body) {
    return IntStream.range(0, times).mapToObj(i -> send(method, path, body.apply(i))).toList();
  }

  private CompletableFuture<JsonNode> send(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(servers.get(sent.size() % servers.size()).resolve(path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    CompletableFuture<JsonNode> reply =
        client
            .sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .thenApply(ConcurrentCallers::successful);
    sent.add(reply);
    return reply;
  }

  private static JsonNode successful(HttpResponse<String> response) {
    assertThat(response.statusCode())
        .as("%s: %s", response.request(), response.body())
        .isBetween(200, 204);
    try {
      return response.headers().allValues("Content-Type").contains("application/json")
          ? JSON.readTree(response.body())
          : JSON.getNodeFactory().textNode(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
