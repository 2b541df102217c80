package dev.skew.serve.http.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A drill in which a provider is slow from 10 seconds on. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TraceEndpointsIT {

  private static final String SCENARIO =
      """
      name: traced
      duration: 1m
      topology:
        nodes: [{ role: service, service: web }, { role: service, service: pay }, { role: client }]
      services:
        graph:
          - { name: web, endpoints: [{ name: POST /buy, calls: [pay] }] }
          - { name: pay, work: 5ms, external: {} }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      timeline: [{ at: 10s, fault: chaos service slow --service pay --factor 60 }]
      """;

  private RunningServer server;
  private String path;
  private String onCall;

  @BeforeAll
  void runDrill(@TempDir Path directory) {
    server = new RunningServer(directory, "");
    JsonNode created =
        server.post(
            "/api/sandboxes",
            JsonText.of(Map.of("scenario", SCENARIO, "seed", 1, "speed", 0, "drill", true)));
    path = "/api/sandboxes/" + created.get("id").asText();
    onCall = created.get("tokens").get("onCall").asText();
    server.runTo(path, 20, created.get("tokens").get("trainer").asText());
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode get(String route) {
    return RunningServer.json(server.send("GET", path + route, "", onCall));
  }

  @Test
  void onCallFindsTheSlowCall() {
    JsonNode found = get("/traces?service=pay&minDuration=200ms&limit=2").get("traces");
    JsonNode spans = get("/traces/" + found.get(0).get("traceId").asText()).get("spans");

    assertThat(found.findValuesAsText("name")).containsExactly("POST /buy", "POST /buy");
    assertThat(spans.findValuesAsText("kind")).containsExactly("server", "client");
    assertThat(spans.get(1).get("parentSpanId")).isEqualTo(spans.get(0).get("spanId"));
    assertThat(spans.get(1).get("attributes").get("server.address").asText()).isEqualTo("pay");
    assertThat(spans.get(1).get("seconds").asDouble()).isGreaterThan(0.2);
  }

  @Test
  void aSearchOfThePastFindsNothingLater() {
    assertThat(get("/traces?at=9").get("traces")).isNotEmpty();
    assertThat(get("/traces?at=9&minDuration=200ms").get("traces")).isEmpty();
  }

  @Test
  void theLogOfAServiceHasItsAccessLines() {
    JsonNode lines = get("/log?component=web&at=9").get("lines");

    assertThat(lines.findValuesAsText("component")).containsOnly("web");
    assertThat(lines.findValuesAsText("message")).anyMatch(each -> each.startsWith("\"POST /buy"));
    assertThat(lines.findValuesAsText("id")).doesNotHaveDuplicates();
    assertThat(get("/log?component=web&level=warn").findValuesAsText("kind"))
        .doesNotContain("access");
    assertThat(get("/log?component=pay").get("lines")).isEmpty();
  }

  @Test
  void badRequestsAreRefused() {
    assertThat(List.of("?limit=201", "?minDuration=x", "?errors=maybe", "/abcdef12", "/a"))
        .map(each -> server.send("GET", path + "/traces" + each, "", onCall).statusCode())
        .containsExactly(400, 400, 400, 404, 404);
  }
}
