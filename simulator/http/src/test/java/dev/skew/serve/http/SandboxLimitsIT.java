package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxLimitsIT {

  private static final String SMALL = "limits { sandbox-memory = 16MiB, total-memory = 24MiB }";
  private static final String FAST_FORWARD = "{\"action\": \"run-until\", \"until\": \"1d\"}";

  @Test
  void rejectsAScenarioThatCannotFit(@TempDir Path directory) throws IOException {
    try (RunningServer server = new RunningServer(directory, "limits.sandbox-memory = 128MiB")) {
      HttpResponse<String> rejected =
          server.send("POST", "/api/sandboxes", requestBody("high-rate"), "");

      assertThat(rejected.statusCode()).isEqualTo(400);
      assertThat(rejected.body()).contains("skew.limits.sandbox-memory is 128 MiB");
      assertThat(server.get("/api/sandboxes").path("sandboxes")).isEmpty();
    }
  }

  @Test
  void pausesAtTheLimitAndStaysReadableUntilTheLimitIsRaised(@TempDir Path directory)
      throws IOException {
    String sandbox;
    JsonNode paused;
    try (RunningServer server = new RunningServer(directory, SMALL)) {
      sandbox = runToLimit(server);
      paused = server.get(sandbox);

      assertThat(paused.path("state").asText()).isEqualTo("paused");
      assertThat(paused.path("limit").asText()).contains("skew.limits.sandbox-memory is 16 MiB");
      assertThat(server.send("POST", sandbox + "/clock", FAST_FORWARD, "").statusCode())
          .isEqualTo(409);
      assertThat(
              server.post(sandbox + "/commands", "{\"command\": \"chaos clear\"}").path("detail"))
          .isEqualTo(paused.path("limit"));
      assertThat(server.get(sandbox + "/report").path("events").asLong()).isPositive();
      // Both do not fit, so the first is unloaded and recovered.
      runToLimit(server);
      assertThat(recovered(server, sandbox)).isEqualTo(paused);
    }
    try (RunningServer server = new RunningServer(directory, SMALL)) {
      assertThat(recovered(server, sandbox)).isEqualTo(paused);
    }
    try (RunningServer server = new RunningServer(directory, "limits.sandbox-memory = 2MiB")) {
      assertThat(server.get("/api/sandboxes").at("/sandboxes/0/unreadable").asText())
          .contains("sandbox-memory is 2 MiB");
      assertThat(server.send("GET", "/readyz", "", "").statusCode()).isEqualTo(200);
    }
    try (RunningServer server = new RunningServer(directory, "")) {
      recovered(server, sandbox);
      server.runTo(sandbox, paused.path("virtualSeconds").asInt() + 2, "");
      assertThat(server.get(sandbox).has("limit")).isFalse();
      assertThat(server.get(sandbox).has("divergence")).isFalse();
    }
  }

  /** On a busy machine, recovery takes longer than one request waits. */
  private static JsonNode recovered(RunningServer server, String sandbox) {
    Poll.until(() -> server.send("GET", sandbox, "", "").statusCode() != 503);
    return server.get(sandbox);
  }

  private static String runToLimit(RunningServer server) throws IOException {
    JsonNode created = server.post("/api/sandboxes", requestBody("busy-day"));
    assertThat(created.has("id")).as("%s", created).isTrue();
    String sandbox = "/api/sandboxes/" + created.path("id").asText();
    server.post(sandbox + "/clock", FAST_FORWARD);
    Poll.until(() -> server.get(sandbox).has("limit"));
    return sandbox;
  }

  private static String requestBody(String scenario) throws IOException {
    return JsonText.of(
        Map.of(
            "speed",
            0,
            "scenario",
            Files.readString(Checkout.testResource("server", scenario + ".yaml"))));
  }
}
