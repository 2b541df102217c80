package dev.skew.serve.http.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.judge.gate.Gate;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.scenario.Model;
import dev.skew.serve.http.Contract;
import dev.skew.serve.http.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TuningEndpointsIT {

  private static final String SCENARIO =
      """
      name: small
      start: 2026-11-01T09:00:00Z
      duration: 5m
      topology:
        nodes:
          - { role: etcd, count: 3, version: 3.4.23 }
      timeline:
        - { at: 60s, fault: chaos time jump --by +2s --nodes 1 }
      """;

  private static final String RULES =
      """
      groups:
      - name: clocks
        interval: 15s
        rules:
        - {alert: Late, expr: abs(node_ntp_offset_seconds) > 0.2, for: 5m}
      """;

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode submit(Map<String, ?> change) {
    Map<String, Object> request = new HashMap<>(Map.of("rules", RULES, "scenario", SCENARIO));
    request.putAll(change);
    return server.post("/api/tunings", new ObjectMapper().valueToTree(request).toString());
  }

  @Test
  void rulesAreEvaluatedAsOnTheCommandLine() {
    JsonNode started = submit(Map.of("lastSeed", 8, "baseline", "off", "require", "recall>=0.95"));
    String tuning = "/api/tunings/" + started.get("id").asText();

    JsonNode status = server.awaitJob(tuning);

    assertThat(status.get("done").asInt()).isEqualTo(8);
    assertThat(status.at("/result/rules/0/silence/reason").asText())
        .startsWith("still pending")
        .endsWith("(for: 5m)");
    assertThat(status.at("/result/rules/0").has("advice")).isFalse();
    assertThat(status.at("/result/required/0/met").asBoolean(true)).isFalse();
    assertThat(status.at("/result/mistakes")).hasSize(8);
    assertThat(status.at("/result/mistakes/0/fault").asText()).isEqualTo("clock-skew");
    assertThat(status.at("/result/mistakes/0/fromSeconds").asInt()).isEqualTo(60);
    assertThat(status.at("/order/rules").asText()).isEqualTo(RULES);
  }

  @Test
  void aRecommendationIsWrittenToTheFileOfItsRule() {
    String noisy = "groups: [{name: up, interval: 15s, rules: [{alert: Down, expr: up == 0}]}]\n";
    List<RuleSource> files =
        List.of(new RuleSource("clocks.yml", RULES), new RuleSource("up.yml", noisy));
    String crash = SCENARIO.replace("time jump --by +2s", "node crash");

    JsonNode started =
        submit(
            Map.of(
                "rules",
                files,
                "scenario",
                crash,
                "lastSeed",
                4,
                "baseline",
                "off,missed-scrape=5"));
    JsonNode status = server.awaitJob("/api/tunings/" + started.get("id").asText());

    assertThat(Contract.errors("Tuning", status)).isEmpty();
    assertThat(status.at("/result/rules/1/advice/bounds/0/event").asText())
        .isEqualTo("missed-scrape");
    assertThat(status.at("/betterFiles/0/text").asText()).isEqualTo(RULES);
    assertThat(status.at("/betterFiles/1/text").asText()).contains("for: ");
  }

  @Test
  void singleFaultTrialCanBeReproduced() {
    String both = SCENARIO + "  - { at: 90s, for: 1m, fault: chaos network partition --nodes 1 }\n";

    assertThat(faults(both, "clock-skew").toString()).contains("time jump").doesNotContain("part");
    assertThat(faults(both, "partition").toString()).contains("partition").doesNotContain("jump");
    assertThat(faults(both, "none")).isEmpty();
    assertThat(sandbox(both, "crash").get("detail").asText()).contains("clock-skew, none");
  }

  private JsonNode sandbox(String scenario, String fault) {
    Map<String, Object> request = Map.of("scenario", scenario, "fault", fault, "speed", 0);
    return server.post("/api/sandboxes", new ObjectMapper().valueToTree(request).toString());
  }

  private JsonNode faults(String scenario, String fault) {
    String id = sandbox(scenario, fault).get("id").asText();
    return server.get("/api/sandboxes/" + id + "/forks").get("acts");
  }

  @Test
  void cancellationReportsProgress() {
    String tuning = "/api/tunings/" + submit(Map.of("lastSeed", 1000)).get("id").asText();

    JsonNode status = RunningServer.json(server.send("DELETE", tuning, "", ""));

    assertThat(status.get("over").asBoolean()).isTrue();
    assertThat(status.get("done").asInt()).isLessThan(1000);
    assertThat(status.get("problem").asText()).isEqualTo("the job was canceled");
  }

  @Test
  void optionsThatDoNotFitAreRefused() {
    Map.<Map<String, ?>, String>of(
            Map.of("jobs", 0), "jobs must be at least 1",
            Map.of("until", "soon"), "until: must be one of losses, provisional, complete",
            Map.of("until", 0), "until: must be one of",
            Map.of("format", "pdf"), "format must be text",
            Map.of("format", "junit"), "add require",
            Map.of("firstQuietSeed", 5), "lastQuietSeed is required",
            Map.of("againstSystem", SCENARIO), "add system",
            Map.of("scenario", List.of(SCENARIO, SCENARIO)), "rename one",
            Map.of("history", Map.of()), "history needs either source",
            Map.of("history", "prod"), "unknown source 'prod'")
        .forEach(
            (change, remedy) ->
                assertThat(submit(change).path("detail").asText()).contains(remedy));
  }

  @Test
  void anUnknownFieldIsRefusedWithTheNamesOfAllFields() {
    assertThat(submit(Map.of("budget", "2m")).path("detail").asText())
        .contains("unknown field 'budget'", "monitoring", "timeBudget");
  }

  @Test
  void aPlanTakesNoScenarioAndNoRequirements() {
    assertThat(server.post("/api/tuning-plans", "{\"scenario\": \"time-jump\"}").toString())
        .contains("needs no plan");
    assertThat(server.post("/api/tuning-plans", "{\"require\": \"recall>=1\"}").toString())
        .contains("remove require");
  }

  @Test
  void aBacktestTakesSeveralUploadsAndIncidentDocuments() {
    String csv = "Time,up\n2024-06-03 02:00,1\n2024-06-03 02:01,0\n";
    Map<String, ?> history =
        Map.of(
            "zone",
            "+02:00",
            "upload",
            List.of(
                Map.of(
                    "name", "a", "base64", Base64.getEncoder().encodeToString(csv.getBytes(UTF_8))),
                Map.of("name", "b", "text", "{__name__=\"up\"} 1 1717372920000")),
            "incidents",
            List.of(Map.of("name", "c", "text", "Title,Start,End\nJam,2024-06-03 02:00,02:05")));
    String body =
        JsonText.of(
            Map.of(
                "rules",
                "groups: [{name: g, rules: [{alert: A, expr: up == 0}]}]",
                "history",
                history));

    JsonNode status =
        server.awaitJob("/api/backtests/" + server.post("/api/backtests", body).get("id").asText());

    assertThat(status.at("/result/rules/0/firings/0/to").asText())
        .isEqualTo("2024-06-03T00:02:00Z");
    assertThat(status.at("/result/rules/0/firings/0/excluded").asBoolean()).isTrue();
    assertThat(status.toString()).contains("# Jam").doesNotContain("Title,Start", "base64");
  }

  @Test
  void aHistoryReplacesTheAutomaticPlanUnlessItIsRequested() {
    Map<String, Object> body = new HashMap<>();
    body.put("rules", "groups: [{name: g, rules: [{alert: A, expr: mysql_up == 0}]}]");
    body.put(
        "history",
        Map.of("upload", Map.of("name", "a.om", "text", "mysql_up 1 60\nmysql_up 1 120\n# EOF\n")));

    String alone = server.post("/api/tunings", JsonText.of(body)).get("id").asText();
    assertThat(server.awaitJob("/api/tunings/" + alone).at("/result/runs")).hasToString("0");
    assertThat(server.post("/api/tuning-plans", JsonText.of(body)).get("plan")).isNotEmpty();

    body.put("simulate", true);
    String both =
        "/api/tunings/" + server.post("/api/tunings", JsonText.of(body)).get("id").asText();
    JsonNode status = server.get(both);
    server.send("DELETE", both, "", "");
    assertThat(status.get("runs").asInt()).isPositive();
    assertThat(status.at("/order/simulate").asBoolean()).isTrue();
  }

  @Test
  void invalidHistoryEndsTheJobWithItsPosition() {
    Map<String, ?> history = Map.of("upload", Map.of("name", "week.om", "text", "up one 60\n"));

    JsonNode status =
        server.awaitJob("/api/tunings/" + submit(Map.of("history", history)).get("id").asText());

    assertThat(status.get("problem").asText()).startsWith("week.om:1");
  }

  @Test
  void invalidRequestsAreExplained() {
    assertThat(submit(Map.of("rules", "groups: []")).get("problems").toString())
        .contains("no alerting rules");
    assertThat(submit(Map.of("lastSeed", 1)).get("detail").asText()).contains("2 to 1000");
    assertThat(submit(Map.of("require", "luck>=1")).get("detail").asText())
        .contains("unknown measure 'luck'");
    assertThat(
            submit(Map.of("scenario", SCENARIO.replaceAll("(?s)timeline:.*", "")))
                .get("detail")
                .asText())
        .contains("scenario: no faults to detect");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void assumedBindingsCountOnlyIfTheRequestAllowsIt(boolean allows) throws IOException {
    String body = "{\"rules\": \"groups: []\", \"allowAssumed\": %s}".formatted(allows);
    TuningBody request = new ObjectMapper().readValue(body, TuningBody.class);

    assertThat(request.stored(request.monitoring(), Model.DEFAULT).gate(false))
        .isEqualTo(new Gate(List.of(), false, false, false, allows));
  }
}
