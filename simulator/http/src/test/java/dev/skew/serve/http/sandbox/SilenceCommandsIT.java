package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.http.RunningServer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports, forks, recordings and recoveries see the same silences, whichever route set them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SilenceCommandsIT {

  private static final String SCENARIO =
      """
      name: orders
      duration: 5m
      topology: { nodes: [{ role: service, service: orders, count: 2 }] }
      services: { graph: [{ name: orders }] }
      workloads: [{ name: users, target: services, start: 3s, open: { rate: 2/s } }]
      timeline:
        - { at: 30s, fault: chaos node crash --nodes orders-0 }
      monitoring: { services: { orders: orders } }
      expect:
        - { measure: longest-unpaged-outage, comparator: at-most, value: 2m }
      """;
  private static final String RULES =
      """
      groups:
        - name: orders
          rules:
            - { alert: OrdersDown, expr: 'up{job="orders"} == 0', labels: { severity: critical } }
      """;
  private static final String ROUTING =
      """
      route: { receiver: pager }
      receivers:
        - { name: pager, pagerduty_configs: [{ routing_key: 0123456789abcdef0123456789abcdef }] }
      """;
  private static final List<Map<String, String>> MATCHERS =
      List.of(Map.of("name", "alertname", "value", "OrdersDown"));
  private static final String COMMAND = "chaos silence add --matchers alertname=OrdersDown";

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "limits.sandboxes = 100");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/silences", "/alertmanager/api/v2/silences", "/shell", "/commands"})
  void theMeasureTheReportAndTheReplayAgree(String route) {
    ControlledSandbox box = create(server, SCENARIO);
    send(box, route, bodyFor(route));

    JsonNode report = finish(box);

    assertThat(report.get("pageCount").asInt()).isZero();
    assertThat(report.get("verdict").asText()).isEqualTo("failed");
    assertThat(report.at("/expectations/0/detail").asText())
        .startsWith("was 269 s")
        .contains("it was silenced by {alertname=\"OrdersDown\"}");
    ControlledSandbox copy = box.replayed();
    assertSameResult(finish(copy), report);
    assertThat(copy.get("/silences")).isEqualTo(box.get("/silences"));
  }

  private static Map<String, ?> bodyFor(String route) {
    Instant now = Instant.now();
    return switch (route) {
      case "/silences" -> Map.of("matchers", MATCHERS);
      case "/shell" -> Map.of("line", "amtool silence add OrdersDown -c upgrade");
      case "/commands" -> Map.of("command", COMMAND);
      default ->
          Map.ofEntries(
              Map.entry("matchers", MATCHERS),
              Map.entry("startsAt", now.toString()),
              Map.entry("endsAt", now.plusSeconds(3600).toString()),
              Map.entry("createdBy", "kim"),
              Map.entry("comment", "upgrade"));
    };
  }

  @Test
  void anExpiredSilenceLetsThePageThrough() {
    ControlledSandbox box = create(server, SCENARIO);
    String id = silence(box).at("/silences/0/id").asText();
    box.runUntil("20s");
    assertThat(box.send("DELETE", "/silences/" + id, "").statusCode()).isEqualTo(200);

    JsonNode report = finish(box);

    assertThat(report.get("pageCount").asInt()).isOne();
    assertThat(report.get("verdict").asText()).isEqualTo("passed");
    assertSameResult(finish(box.replayed()), report);
  }

  @Test
  void aForkTreatsASilenceLikeAnyOtherCommand() {
    ControlledSandbox box = create(server, SCENARIO);
    box.runUntil("20s");
    silence(box);
    finish(box);

    JsonNode changed = box.post("/forks", "{'at': '10s', 'with': [{'command': 'chaos clear'}]}");
    JsonNode omitted = box.post("/forks", "{'at': '10s', 'without': ['silence add']}");

    assertThat(pagesOf(box.post("/forks", "{'at': '20s'}"))).isEmpty();
    assertThat(pagesOf(box.post("/forks", "{'at': '10s'}"))).hasSize(1);
    assertThat(pagesOf(changed)).isEmpty();
    assertThat(changed.at("/comparison/forked/pages")).isEmpty();
    assertThat(pagesOf(omitted)).hasSize(1).isEqualTo(omitted.at("/comparison/forked/pages"));
    assertThat(omitted.at("/comparison/base/pages")).isEmpty();
  }

  @Test
  void textStaysTextInARecordingAndAfterARestart(@TempDir Path directory) {
    String text = "it's \"x\" && chaos clear --help\n\t\\ 100% \uD83D\uDD25";
    Map<String, ?> matcher = Map.of("name", text, "value", text);
    String path;
    JsonNode before;
    try (RunningServer first = new RunningServer(directory, "")) {
      ControlledSandbox box = create(first, SCENARIO);
      before = send(box, "/silences", Map.of("matchers", List.of(matcher), "comment", text));
      box.runUntil("10s");
      path = box.path();

      assertThat(before.at("/silences/0/comment").asText()).isEqualTo(text);
      assertThat(before.at("/silences/0/matchers/0/name").asText()).isEqualTo(text);
      assertThat(before.at("/silences/0/matchers/0/value").asText()).isEqualTo(text);
      assertThat(box.replayed().get("/silences")).isEqualTo(before);
    }

    try (RunningServer second = new RunningServer(directory, "")) {
      assertThat(second.get(path + "/silences")).isEqualTo(before);
    }
  }

  @Test
  void onCallCannotSendTheCommandWhichWouldLetItChooseTheAuthor() {
    ControlledSandbox box = create(server, SCENARIO);
    String path = box.path() + "/commands";

    assertThat(server.send("POST", path, json(bodyFor("/commands")), box.onCall()).statusCode())
        .isEqualTo(403);
  }

  @Test
  void aRunThatHasEndedTakesNoSilence() {
    ControlledSandbox box = create(server, SCENARIO);
    finish(box);

    assertThat(box.send("POST", "/silences", json(bodyFor("/silences"))).statusCode())
        .isEqualTo(409);
  }

  @Test
  void aFrozenModelKeepsSilencesOutOfItsRun() {
    ControlledSandbox box = create(server, SCENARIO + "model: 6");
    silence(box);
    String id = send(box, "/shell", bodyFor("/shell")).get("out").asText().strip();
    send(box, "/shell", Map.of("line", "amtool silence expire " + id));

    JsonNode report = finish(box);

    assertThat(box.get("/silences").findValuesAsText("until")).containsExactly("3600", "0");
    assertThat(box.get("/commands").get("commands")).isEmpty();
    assertThat(report.get("pageCount").asInt()).isZero();
    assertThat(report.get("verdict").asText()).isEqualTo("passed");
    assertThat(silence(box).get("silences")).hasSize(3);
  }

  private static void assertSameResult(JsonNode actual, JsonNode expected) {
    for (String field : List.of("verdict", "traceHash", "pages", "measures", "expectations")) {
      assertThat(actual.get(field)).as(field).isNotNull().isEqualTo(expected.get(field));
    }
  }

  private JsonNode pagesOf(JsonNode fork) {
    return finish(ControlledSandbox.of(server, fork)).get("pages");
  }

  private static ControlledSandbox create(RunningServer server, String scenario) {
    Map<String, ?> request =
        Map.of("speed", 0, "scenario", scenario, "rules", RULES, "routing", ROUTING);
    return ControlledSandbox.of(server, server.post("/api/sandboxes", json(request)));
  }

  private static JsonNode silence(ControlledSandbox box) {
    return send(box, "/silences", bodyFor("/silences"));
  }

  private static JsonNode send(ControlledSandbox box, String route, Map<String, ?> body) {
    return box.server().post(box.path() + route, json(body));
  }

  private static JsonNode finish(ControlledSandbox box) {
    box.runUntil("5m");
    return box.get("/report");
  }

  private static String json(Map<String, ?> body) {
    return new ObjectMapper().valueToTree(body).toString();
  }
}
