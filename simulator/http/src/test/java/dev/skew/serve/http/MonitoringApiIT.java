package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.sandbox.MissedScrape;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Rules, routing and profiles in sandboxes and jobs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MonitoringApiIT {

  private static final String SCENARIO =
      """
      name: outage
      duration: 5m
      topology:
        nodes: [{ role: etcd, count: 3 }]
      timeline:
        - { at: 30s, for: 4m, fault: chaos node crash --nodes follower }
      expect:
        - { alert: MemberDown }
      """;

  private static final String CHART =
      """
      apiVersion: v1
      kind: Secret
      stringData: { password: hunter2 }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      spec:
        groups:
        - name: members
          interval: 15s
          partial_response_strategy: abort
          rules:
          - { alert: MemberDown, expr: 'member:up == 0', labels: { severity: critical } }
      """;

  private static final String RECORDING_RULES =
      """
      groups:
      - name: members
        interval: 15s
        rules: [{ record: 'member:up', expr: 'up{job="kube-etcd"}' }]
      - name: graphite
        type: graphite
        rules: [{ alert: Legacy, expr: 'sumSeries(a.*)' }]
      """;

  private static final String ROUTING =
      """
      route: { receiver: phone, group_wait: 1s }
      receivers: [{ name: phone, pagerduty_configs: [{ routing_key: hunter2 }] }]
      """;

  private static final String DROPPED = "{route: {receiver: none}, receivers: [{name: none}]}";

  private static final List<RuleSource> RULES =
      List.of(new RuleSource("chart.yaml", CHART), new RuleSource("up.yml", RECORDING_RULES));

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "limits.sandbox-memory = 32MiB");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private static String request(Map<String, ?> changes) {
    Map<String, Object> fields =
        new HashMap<>(
            Map.of(
                "scenario",
                SCENARIO,
                "rules",
                RULES,
                "routing",
                ROUTING,
                "profile",
                "kube-prometheus"));
    fields.putAll(changes);
    return JsonText.of(fields);
  }

  private static String id(JsonNode created) {
    assertThat(created.has("id")).as("%s", created).isTrue();
    return created.get("id").asText();
  }

  private static String runTo(RunningServer target, JsonNode created, int second) {
    String path = "/api/sandboxes/" + id(created);
    target.runTo(path, second, "");
    return path;
  }

  private String sandbox(Map<String, ?> changes, int second) {
    return runTo(server, server.post("/api/sandboxes", request(changes)), second);
  }

  private JsonNode job(String route, String response, Map<String, ?> changes) {
    JsonNode status = server.awaitJob(route + "/" + id(server.post(route, request(changes))));
    assertThat(Contract.errors(response, status)).isEmpty();
    assertThat(status.toString()).doesNotContain("hunter2");
    assertThat(status.at("/skippedRules/0/name").asText()).isEqualTo("Legacy");
    return status;
  }

  @Test
  void everyViewOfASandboxUsesItsFiles() {
    String sandbox = sandbox(Map.of(), 120);

    JsonNode alerts = server.get(sandbox + "/alerts");
    assertThat(alerts.at("/pages/0/receiver").asText()).isEqualTo("phone");
    assertThat(alerts.at("/notes").toString()).contains("chart.yaml", "partial_response_strategy");
    assertThat(server.get(sandbox + "/report").get("pages")).isEqualTo(alerts.get("pages"));
    assertThat(server.get(sandbox + "/prometheus-virtual/api/v1/rules").toString())
        .contains("up.yml", "kube-etcd");
    assertThat(server.post(sandbox + "/shell", "{\"line\": \"alerts\"}").toString())
        .contains("MemberDown", "phone");
    assertThat(server.send("GET", sandbox + "/drill/report", "", "").body()).contains("MemberDown");
  }

  @Test
  void forksAndRecordingsKeepTheFiles() {
    String sandbox = sandbox(Map.of(), 120);
    JsonNode alerts = server.get(sandbox + "/alerts");
    String recording = server.send("GET", sandbox + "/recording", "", "").body();

    String fork = runTo(server, server.post(sandbox + "/forks", "{\"at\": \"10s\"}"), 120);
    String upload = runTo(server, server.post("/api/recordings?speed=0", recording), 120);

    assertThat(recording).doesNotContain("hunter2");
    assertThat(server.get(fork + "/alerts")).isEqualTo(alerts);
    assertThat(server.get(upload + "/alerts")).isEqualTo(alerts);
  }

  @Test
  void historyReachesThePrometheusApiOfForksAndUploadedRecordings() {
    String sandbox = sandbox(Map.of("scenario", SCENARIO + "history: 1h", "speed", 0), 20);
    String recording = server.send("GET", sandbox + "/recording", "", "").body();
    String longer =
        recording.replace("\"scenario-file\"", "\"history\":7200000000000,\"scenario-file\"");
    String query =
        "/prometheus-virtual/api/v1/query?query=min(count_over_time(member:up%5B90m%5D))";

    String fork = runTo(server, server.post(sandbox + "/forks", "{\"at\": \"10s\"}"), 30);
    String upload = runTo(server, server.post("/api/recordings?speed=0", longer), 30);

    assertThat(server.get(upload).get("historySeconds").asInt()).isEqualTo(7200);
    assertThat(server.get(fork + query).at("/data/result/0/value/1").asInt()).isBetween(239, 243);
    assertThat(server.get(upload + query).at("/data/result/0/value/1").asInt()).isEqualTo(360);
    assertThat(server.send("GET", upload + "/recording", "", "").body()).contains("7200000000000");
  }

  @Test
  void onlyTheTrainerOfADrillSeesWarningsAboutHistory() {
    String scenario =
        SCENARIO.replace("count: 3 }", "count: 3 }, { role: client }")
            + """
            history: 1h
            workloads: [{ name: bulk-import, target: consensus, open: { rate: 1/s }, mix: { write: 1 }, start: 1m }]
            """;
    JsonNode created =
        server.post(
            "/api/sandboxes", request(Map.of("scenario", scenario, "speed", 0, "drill", true)));
    String alerts = "/api/sandboxes/" + id(created) + "/alerts";

    assertThat(server.send("GET", alerts, "", created.at("/tokens/trainer").asText()).body())
        .contains("bulk-import has no history");
    assertThat(server.send("GET", alerts, "", created.at("/tokens/onCall").asText()).body())
        .contains("virtualSeconds")
        .doesNotContain("bulk-import");
  }

  @Test
  void theCalibrationOfHistoryStopsAtTheMemoryLimit() {
    String scenario =
        """
        name: large
        duration: 1m
        history: 1h
        topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
        workloads:
          - { name: w, target: consensus, open: { rate: 300/s }, keys: { count: 1000000 }, mix: { write: 1 } }
        """;
    JsonNode created =
        server.post("/api/sandboxes", request(Map.of("scenario", scenario, "speed", 0)));

    assertThat(server.send("GET", "/api/sandboxes/" + id(created) + "/alerts", "", "").body())
        .contains("skew.limits.sandbox-memory");
  }

  @Test
  void theJournalKeepsTheHistoryOfAScenarioAndOfARecording(@TempDir Path directory) {
    String sandbox;
    String upload;
    try (RunningServer first = new RunningServer(directory, "")) {
      String body = request(Map.of("scenario", SCENARIO + "history: 1h", "speed", 0));
      sandbox = runTo(first, first.post("/api/sandboxes", body), 20);
      String longer =
          first
              .send("GET", sandbox + "/recording", "", "")
              .body()
              .replace("\"scenario-file\"", "\"history\":7200000000000,\"scenario-file\"");
      upload = runTo(first, first.post("/api/recordings?speed=0", longer), 30);
    }

    try (RunningServer second = new RunningServer(directory, "")) {
      String query = "/prometheus-virtual/api/v1/query?query=member:up%20offset%20";
      assertThat(second.get(sandbox + query + "50m").at("/data/result")).hasSize(3);
      assertThat(second.get(sandbox + query + "90m").at("/data/result")).isEmpty();
      assertThat(second.get(upload + query + "90m").at("/data/result")).hasSize(3);
      assertThat(second.send("GET", sandbox + "/recording", "", "").body()).contains("history: 1h");
      assertThat(second.send("GET", upload + "/recording", "", "").body())
          .contains("7200000000000");
    }
  }

  @Test
  void theJournalKeepsTheFilesWithoutCredentials(@TempDir Path directory) throws IOException {
    String sandbox;
    JsonNode pages;
    try (RunningServer first = new RunningServer(directory, "")) {
      String body =
          request(Map.of("missedScrape", new MissedScrape(40, List.of("etcd-0", "etcd-1"))));
      sandbox = runTo(first, first.post("/api/sandboxes", body), 120);
      pages = first.get(sandbox + "/alerts").get("pages");
    }
    StringBuilder journal = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        journal.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }

    assertThat(journal).contains("pagerduty_configs").doesNotContain("hunter2");
    try (RunningServer second = new RunningServer(directory, "")) {
      second.runTo(sandbox, 121, "");
      assertThat(second.get(sandbox + "/alerts").get("pages")).isNotEmpty().isEqualTo(pages);
    }
  }

  @Test
  void builtInRulesFollowTheProfile() {
    for (Object rules : List.of("truth-health", NullNode.instance)) {
      String sandbox = sandbox(Map.of("rules", rules, "speed", 0), 1);

      assertThat(server.get(sandbox + "/prometheus-virtual/api/v1/rules").toString())
          .contains("truth-health.yml", "kube-etcd");
    }
  }

  @Test
  void aSweepFailsIfItsAlertIsUndeliveredOrUntested() {
    assertThat(sweptExpectation(Map.of("lastSeed", 1)).get("met").asBoolean()).isTrue();
    JsonNode dropped = sweptExpectation(Map.of("lastSeed", 1, "routing", DROPPED));
    assertThat(dropped.get("met").asBoolean()).isFalse();
    assertThat(dropped.get("detail").asText()).contains("integration");
    JsonNode untested = sweptExpectation(Map.of("lastSeed", 1, "profile", NullNode.instance));
    assertThat(untested.get("detail").asText()).startsWith("not tested").contains("kube-etcd");
  }

  private JsonNode sweptExpectation(Map<String, ?> changes) {
    return server
        .get("/api/sweeps/" + id(job("/api/sweeps", "Sweep", changes)) + "/runs")
        .at("/expectations/0");
  }

  @Test
  @Tag("soak")
  void aSearchFailsIfNoAlertCanBeDelivered() {
    String routing =
        ROUTING
            .replace("receiver: phone", "receiver: none")
            .replace("[{ name", "[{ name: none }, { name");

    JsonNode search =
        job(
            "/api/searches",
            "Search",
            Map.of("scenario", "plain-cluster", "runs", 1, "routing", routing));

    assertThat(search.at("/result/failure").asText()).contains("integration");
  }

  @Test
  @Tag("soak")
  void everyFalsePositiveOfAnAutomaticTuningCanBeReproduced() {
    JsonNode tuning =
        job(
            "/api/tunings",
            "Tuning",
            Map.of(
                "scenario",
                NullNode.instance,
                "lastSeed",
                2,
                "faults",
                List.of("etcd-member-down"),
                "baseline",
                "off,missed-scrape=3,rolling-restart=1"));

    assertThat(tuning.at("/result/matrix/0/outcome").asText()).isEqualTo("pages");
    assertThat(tuning.get("runsDone")).isEqualTo(tuning.at("/result/runs"));
    Set<String> events = new HashSet<>();
    int covered = 0;
    for (JsonNode each : tuning.get("reproductions")) {
      covered += each.get("mistakes").size();
      JsonNode falsePositive = tuning.at("/result/mistakes/" + each.at("/mistakes/0"));
      if (events.add(falsePositive.get("event").asText())) {
        assertReproduces(each, falsePositive);
      }
    }
    assertThat(events).containsExactlyInAnyOrder("missed-scrape", "rolling-restart");
    assertThat(tuning.at("/result/mistakes")).hasSize(covered);
  }

  private void assertReproduces(JsonNode run, JsonNode falsePositive) {
    double firedAt = falsePositive.get("fromSeconds").asDouble();
    String sandbox =
        sandbox(
            Map.of(
                "scenario",
                run.get("scenario"),
                "missedScrape",
                run.path("missedScrape"),
                "seed",
                falsePositive.get("seed")),
            (int) firedAt + 1);

    assertThat(server.get(sandbox + "/alerts").at("/alerts/0/firedAt").asDouble())
        .isEqualTo(firedAt);
  }

  @Test
  void aTuningWithNothingToTestFailsItsGateAndProposesAProfile() {
    JsonNode tuning =
        job(
            "/api/tunings",
            "Tuning",
            Map.of(
                "scenario",
                NullNode.instance,
                "profile",
                "jobs: { etcd: members }",
                "require",
                "recall>=0.9"));

    assertThat(tuning.at("/result/required/0/status").asText()).isEqualTo("not-tested");
    assertThat(tuning.at("/result/proposedProfile/name").asText()).isEqualTo("kube-prometheus");
  }

  @Test
  void theCheckNamesTheSelectorBehindARecordingRule() {
    JsonNode check =
        server.post(
            "/api/rules/check?adopt=false",
            JsonText.of(Map.of("rules", RULES, "routing", DROPPED)));

    assertThat(check.at("/alerts/0/unmatched/0/selector").asText())
        .isEqualTo("up{job=\"kube-etcd\"}");
    assertThat(check.at("/proposedProfile/builtIn").asText()).isEqualTo("kube-prometheus");
    assertThat(check.at("/undelivered/0/alert").asText()).isEqualTo("MemberDown");
  }

  @Test
  void theCheckAdoptsTheNamesOfTheRules() {
    JsonNode alert =
        server.post("/api/rules/check", JsonText.of(Map.of("rules", RULES))).at("/alerts/0");

    assertThat(alert.at("/basis").asText()).isEqualTo("known");
    assertThat(alert.at("/names/0").asText()).isEqualTo("job=\"kube-etcd\"");
  }

  @Test
  void pathsAndUrlsAreNotResolved(@TempDir Path directory) throws IOException {
    for (var field :
        Map.of("rules", CHART, "routing", ROUTING, "profile", "scrape_interval: 30s").entrySet()) {
      Path file = Files.writeString(directory.resolve(field.getKey()), field.getValue());
      for (Object name : List.of(file, file.toUri(), server.uri("/api/rules"))) {
        assertThat(rejection(field.getKey(), name.toString()))
            .contains("invalid " + field.getKey());
      }
    }
  }

  @Test
  void errorsReportTheirLocation() {
    assertThat(
            rejection(
                "rules",
                List.of(
                    new RuleSource("a.yml", "groups: 1"),
                    new RuleSource("b.yml", CHART.replace("== 0", "==")))))
        .contains("a.yml:1:", "b.yml:13:");
    assertThat(rejection("rules", List.of(RULES.get(0), RULES.get(0))))
        .contains("rules[1]: duplicate name");
    assertThat(rejection("rules", List.of(Map.of("path", "a.yml")))).contains("rules[0] must be");
    assertThat(rejection("rules", List.of())).contains("1 to 1000 files");
    assertThat(rejection("missedScrape", new MissedScrape(1, List.of("etcd-9"))))
        .contains("unknown node");
    assertThat(
            server
                .post("/api/tunings", request(Map.of("baseline", Map.of("pause", "often"))))
                .toString())
        .contains("weekly rate of pause");
  }

  @Test
  void rulesCountTowardTheMemoryLimit() {
    String rules = "groups:\n- name: many\n  rules:\n" + "  - {alert: A, expr: up}\n".repeat(1800);

    assertThat(rejection("rules", rules)).contains("skew.limits.sandbox-memory");
  }

  private String rejection(String field, Object value) {
    JsonNode problem = server.post("/api/sandboxes", request(Map.of(field, value)));
    assertThat(problem.path("status").asInt()).isEqualTo(400);
    return problem.toString();
  }
}
