package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server keeps of a trainee's words, and what it keeps from a trainee. */
class StatusUpdateIT {

  private static final String SCENARIO =
      """
      name: drill
      duration: 60s
      topology: { nodes: [{ role: etcd, count: 3 }, { role: client, count: 1 }] }
      workloads: [{ name: config, target: consensus, open: { rate: 5/s }, mix: { write: 100 } }]
      timeline: [{ at: 10s, for: 20s, fault: 'chaos node pause --nodes etcd-0,etcd-1' }]
      """;

  private String sandbox = "";
  private String trainer = "";

  private void createDrill(RunningServer server, String scenario, int second) {
    createDrill(server, Map.of("scenario", scenario), second);
  }

  private void createDrill(RunningServer server, Map<String, Object> fields, int second) {
    Map<String, Object> request = new TreeMap<>(fields);
    request.putAll(Map.of("speed", 0, "drill", true));
    JsonNode created = server.post("/api/sandboxes", json(request));
    assertThat(created.has("id")).as(created.toString()).isTrue();
    sandbox = "/api/sandboxes/" + created.get("id").asText();
    trainer = created.at("/tokens/trainer").asText();
    server.runTo(sandbox, second, trainer);
  }

  private static String json(Map<String, Object> fields) {
    return new ObjectMapper().valueToTree(fields).toString();
  }

  private HttpResponse<String> update(RunningServer server, String text) {
    return server.send("POST", sandbox + "/drill/status-update", json(Map.of("text", text)), "");
  }

  private JsonNode shell(RunningServer server, String line) {
    return server.post(sandbox + "/shell", json(Map.of("line", line)));
  }

  @Test
  void updatesAndRefusalsSurviveARestartAndReachTheDebrief(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      createDrill(server, SCENARIO, 25);
      assertThat(update(server, "<b>Writes</b> fail").statusCode()).isEqualTo(200);
      assertThat(update(server, "x".repeat(501)).statusCode()).isEqualTo(400);
      assertThat(
              shell(
                      server,
                      "status-update --impact major --status identified --next 10s Still down")
                  .get("exitCode")
                  .asInt())
          .isZero();
      assertThat(shell(server, "claim --for etcd-0").get("out").asText()).contains("etcd-quota");
      assertThat(shell(server, "claim pause etcd-9").get("exitCode").asInt()).isOne();
    }
    try (RunningServer server = new RunningServer(directory, "")) {
      server.runToEnd(sandbox, trainer);
      JsonNode score = server.get(sandbox + "/drill/score");
      assertThat(update(server, "Too late").statusCode()).isEqualTo(409);
      shell(server, "claim pause etcd");

      assertThat(score.get("claims")).isEmpty();
      assertThat(score.get("statusUpdates").findValuesAsText("text"))
          .containsExactly("<b>Writes</b> fail", "Still down");
      assertThat(score.at("/statusUpdates/0/missing")).hasSize(3);
      assertThat(score.at("/statusUpdates/1/feedback").toString())
          .contains("Measured: major", "No claim had named", "promised by 0:35");
      assertThat(server.get(sandbox + "/drill/score")).isEqualTo(score);
      assertThat(server.send("GET", sandbox + "/drill/report", "", "").body())
          .containsPattern("Users were affected from 0:1\\d, and first told 1\\ds later")
          .contains(
              "&lt;b&gt;Writes",
              "claim pause etcd-9 (refused: unknown node",
              "claim pause etcd (refused: the drill has ended")
          .doesNotContain("<b>Writes");
    }
  }

  @Test
  void aDrillTakesFiftyUpdates(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      createDrill(server, SCENARIO, 1);
      for (int i = 0; i < 50; i++) {
        assertThat(update(server, "Update " + i).statusCode()).isEqualTo(200);
      }

      assertThat(update(server, "One more").body()).contains("limited to 50 status updates");
    }
  }

  @Test
  void theRulesOfTheShopHaveNoWarnings(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      createDrill(server, "checkouts-refused", 90);
      String rules = sandbox + "/prometheus/api/v1/rules?type=alert";

      assertThat(RunningServer.json(server.send("GET", rules, "", trainer)).findValues("infos"))
          .isEmpty();
    }
  }

  @Test
  void aTraineeGetsNoLintNotesButKeepsTheReleasedFields(@TempDir Path directory) {
    String text =
        "groups: [{name: own, rules: [{alert: Typo, expr: upp == 0}]},"
            + " {name: old, type: graphite, rules: [{alert: Legacy, expr: 'sumSeries(a.*)'}]}]";
    try (RunningServer server = new RunningServer(directory, "")) {
      createDrill(
          server,
          Map.of("scenario", SCENARIO, "rules", List.of(new RuleSource("own.yml", text))),
          20);
      String rules = sandbox + "/prometheus/api/v1/rules";

      assertThat(server.send("GET", rules, "", trainer).body()).contains("unknown metric upp");
      assertThat(server.get(rules).findValues("infos")).isEmpty();
      assertThat(server.send("GET", sandbox + "/alerts", "", trainer).body())
          .contains("skippedRules");
      assertThat(server.get(sandbox + "/alerts").has("skippedRules")).isTrue();
    }
  }
}
