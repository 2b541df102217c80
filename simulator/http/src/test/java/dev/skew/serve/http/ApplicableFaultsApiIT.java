package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults that a sandbox offers to its trainer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplicableFaultsApiIT {
  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void theFaultsAreThoseOfTheSystemWithReadyCommands() {
    Map<String, JsonNode> items = items(sandbox("kubernetes/shop-on-kubernetes"));

    assertThat(Objects.requireNonNull(items.get("app-outage-orders")).get("component").asText())
        .isEqualTo("orders");
    assertThat(command(items, "deployment-down-web")).endsWith("wrong-image --duration 10m");
    assertThat(command(items, "node-flapping-kubernetes").split(" && sleep 4m && ", -1)).hasSize(3);
    assertThat(items).doesNotContainKeys("etcd-quorum-loss", "missed-scrape");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"app-outage-orders", "app-cache-cold-cache", "rolling-restart", "deploy", "pause"})
  void aSandboxAcceptsTheCommand(String name) {
    String sandbox = sandbox("shop");
    String body = "{\"command\": " + JsonText.of(command(items(sandbox), name)) + "}";

    assertThat(server.post(sandbox + "/commands", body).get("refused").asBoolean()).isFalse();
  }

  @Test
  void onCallCannotListThem() {
    SandboxFixture drill = SandboxFixture.of(server, 1, true);
    String path = drill.path() + "/applicable-faults";

    assertThat(server.send("GET", path, "", drill.onCall()).statusCode()).isEqualTo(403);
    assertThat(server.send("GET", path, "", drill.trainer()).body())
        .contains("etcd-quorum-loss")
        .doesNotContain(SandboxFixture.FAULT);
  }

  private String sandbox(String scenario) {
    return "/api/sandboxes/" + server.sandboxAt(scenario, 10, "").get("id").asText();
  }

  private Map<String, JsonNode> items(String sandbox) {
    Map<String, JsonNode> items = new TreeMap<>();
    for (JsonNode list : server.get(sandbox + "/applicable-faults")) {
      list.forEach(each -> items.put(each.get("name").asText(), each));
    }
    return items;
  }

  private static String command(Map<String, JsonNode> items, String name) {
    return Objects.requireNonNull(items.get(name), name).get("command").asText();
  }
}
