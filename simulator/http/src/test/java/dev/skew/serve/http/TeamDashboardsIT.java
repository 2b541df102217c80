package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the drill of an application, on-call has only the dashboards that its team would have. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamDashboardsIT {

  private static final String APPLICATION = "{ name: web, endpoints: [{ name: GET /items }] }";
  private static final String SCENARIO =
      """
      name: wrong-clock
      duration: 1m
      topology:
        nodes: [{ role: service, service: web }, { role: client }]
      services:
        graph: [%s]
      workloads:
        - { name: users, target: services, open: { rate: 1/s } }
      timeline:
        - { at: 2s, fault: chaos time jump --by +1h --nodes web-0 }
      """;

  private RunningServer server;
  private SandboxFixture drill;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
    drill = sandbox(APPLICATION, 4, true);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void onCallHasOnlyTheDashboardsOfRequests() {
    assertThat(get(drill, "", drill.onCall()).get("restricted").asBoolean()).isTrue();
    assertThat(get(drill, "/dashboards", drill.onCall()).findValuesAsText("name"))
        .containsExactly("message-flow", "timeouts", "retry-storm", "services", "slo", "workloads");
    assertThat(status(drill, "services", drill.onCall())).isEqualTo(200);
    for (String name : List.of("clock-skew", "pillars", "standup", "truth-health")) {
      assertThat(status(drill, name, drill.onCall())).as(name).isEqualTo(404);
      assertThat(status(drill, name, drill.trainer())).as(name).isEqualTo(200);
    }
  }

  @Test
  void theMapShowsTheOffsetOfAClockOnlyToTheTrainer() {
    assertThat(offset(drill, drill.onCall())).isNaN();
    assertThat(offset(drill, drill.trainer())).isBetween(3599.0, 3601.0);
  }

  @Test
  void theShellHasTheSameDashboards() {
    String line = "{\"line\": \"dashboard; dashboard clock-skew\"}";

    JsonNode reply =
        RunningServer.json(server.send("POST", drill.path() + "/shell", line, drill.onCall()));

    assertThat(reply.get("out").asText()).contains("services").doesNotContain("clock-skew");
    assertThat(reply.get("err").asText()).contains("unknown dashboard \"clock-skew\"");
  }

  @ParameterizedTest
  @CsvSource({
    "plain-cluster, etcd hosts, etcd, true",
    "clock-desync, hosts, '', true",
    "truth-crisis, etcd hosts, '', true",
    "retry-storm, hosts, '', false"
  })
  void theListsSayWhatFitsTheScenario(String name, String grafana, String main, boolean hasTruth) {
    SandboxFixture sandbox = create(Map.of("scenario", name, "speed", 0));

    assertThat(names(sandbox, "/grafana-dashboards", "applies")).isEqualTo(grafana);
    assertThat(names(sandbox, "/grafana-dashboards", "main")).isEqualTo(main);
    assertThat(names(sandbox, "/dashboards", "applies").contains("truth-health"))
        .isEqualTo(hasTruth);
    assertThat(shell(sandbox, "dashboard").contains("truth-health")).isEqualTo(hasTruth);
    assertThat(shell(sandbox, "dashboard truth-health").contains("Fork Length"))
        .isEqualTo(grafana.contains("etcd"));
  }

  private String names(SandboxFixture sandbox, String list, String flag) {
    return get(sandbox, list, sandbox.onCall()).get("dashboards").findParents("name").stream()
        .filter(each -> each.get(flag).asBoolean())
        .map(each -> each.get("name").asText())
        .collect(Collectors.joining(" "));
  }

  private String shell(SandboxFixture sandbox, String line) {
    return server
        .post(sandbox.path() + "/shell", "{\"line\": \"" + line + "\"}")
        .get("out")
        .asText();
  }

  @Test
  void nothingIsWithheldAfterTheDrill() {
    SandboxFixture ended = sandbox(APPLICATION, 4, true);

    server.runToEnd(ended.path(), ended.trainer());

    assertUnrestricted(ended);
  }

  @Test
  void nothingIsWithheldWithoutADrillOrAnApplicationOrInAFrozenModel() {
    assertUnrestricted(sandbox(APPLICATION, 4, false));
    assertUnrestricted(sandbox("{ name: web }", 4, true));
    assertUnrestricted(sandbox(APPLICATION, 3, true));
  }

  private void assertUnrestricted(SandboxFixture sandbox) {
    assertThat(get(sandbox, "", sandbox.onCall()).get("restricted").asBoolean()).isFalse();
    assertThat(status(sandbox, "clock-skew", sandbox.onCall())).isEqualTo(200);
    assertThat(offset(sandbox, sandbox.onCall())).isBetween(3599.0, 3601.0);
  }

  private double offset(SandboxFixture sandbox, String token) {
    return get(sandbox, "/map?at=4", token).at("/nodes/0/clockOffsetSeconds").asDouble(Double.NaN);
  }

  private int status(SandboxFixture sandbox, String dashboard, String token) {
    return server.send("GET", sandbox.path() + "/dashboards/" + dashboard, "", token).statusCode();
  }

  private JsonNode get(SandboxFixture sandbox, String path, String token) {
    return RunningServer.json(server.send("GET", sandbox.path() + path, "", token));
  }

  private SandboxFixture sandbox(String service, int model, boolean isDrill) {
    return create(
        Map.of(
            "scenario", SCENARIO.formatted(service), "model", model, "speed", 0, "drill", isDrill));
  }

  private SandboxFixture create(Map<String, Object> request) {
    JsonNode created =
        server.post("/api/sandboxes", new ObjectMapper().valueToTree(request).toString());
    SandboxFixture sandbox =
        new SandboxFixture(
            created.get("id").asText(),
            created.at("/tokens/trainer").asText(),
            created.at("/tokens/onCall").asText());
    server.runTo(sandbox.path(), 5, sandbox.trainer());
    return sandbox;
  }
}
