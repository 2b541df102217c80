package dev.skew.serve.http.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.Contract;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.scenario.ProjectScenario;
import dev.skew.testkit.Poll;
import dev.skew.training.course.Course;
import dev.skew.training.course.DrillFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SystemTuningIT {
  private static final String SYSTEM =
      """
      name: own
      duration: 10m
      topology:
        nodes:
          - { role: service, service: orders }
          - { role: service, service: payments }
      services:
        graph:
          - { name: orders, endpoints: [{ name: POST /orders, calls: [payments] }] }
          - { name: payments }
      workloads:
        - { name: sale, target: services, open: { rate: 1/s }, start: 1m, stop: 2m }
        - { name: customers, target: services, open: { rate: 2/s } }
      """;
  private static final String PROFILE =
      """
      services: { orders: orders, payments: payments }
      metrics: [{ name: own_requests_total, signal: request_duration, labels: [status] }]
      """;
  private static final String RULES =
      """
      groups:
      - name: own
        rules:
        - alert: PaymentsFailing
          expr: sum(rate(own_requests_total{job="payments", status=~"5.."}[1m])) > 0.5
          labels: { severity: critical }
      """;
  private static final String ROUTING =
      """
      route: { receiver: own-team }
      receivers: [{ name: own-team, pagerduty_configs: [{ routing_key: made-up-key }] }]
      """;
  private static final ProjectScenario PROJECT =
      new ProjectScenario(
          "project/own",
          SYSTEM,
          new DrillFiles(
              List.of(new SourceText("rules.yml", RULES)), ROUTING, PROFILE, List.of(), List.of()));

  private Path directory;
  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path journal) {
    directory = journal;
    server = new RunningServer(directory, "limits.nodes = 5", Course.standard(), PROJECT);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode post(String path, Map<String, ?> body) {
    return server.post(path, new ObjectMapper().valueToTree(body).toString());
  }

  private JsonNode submit(Map<String, ?> change) {
    Map<String, Object> request = new HashMap<>(Map.of("system", "project/own", "baseline", "off"));
    request.putAll(change);
    return post("/api/tunings", request);
  }

  private String tuning(Map<String, ?> change) {
    JsonNode started = submit(change);
    assertThat(started.has("id")).as(started.toString()).isTrue();
    return "/api/tunings/" + started.get("id").asText();
  }

  @Test
  void theMapOfAProjectIsStoredAndItsFailuresOpenInASandbox() {
    String tuning = tuning(Map.of("faults", List.of("app-outage-payments", "app-outage-orders")));
    JsonNode status = server.awaitJob(tuning);

    assertThat(Contract.errors("Tuning", status)).isEmpty();
    assertThat(status.get("seeds").asInt()).isEqualTo(2);
    // Two seeds without a fault, and one for each fault, because neither is near a threshold.
    assertThat(status.at("/result/runs").asInt()).isEqualTo(4);
    // The progress also counts the trial of the shortcuts, and reruns.
    assertThat(status.get("runsDone").asInt()).isEqualTo(status.get("runs").asInt()).isEqualTo(6);
    assertThat(status.has("gaps")).isFalse();
    assertThat(status.at("/result/map/components").findValuesAsText("text"))
        .containsExactly("1 gap", "1 of 1 paged");
    assertThat(status.get("order").toString())
        .contains("PaymentsFailing", "own-team", "own_requests_total")
        .doesNotContain("made-up-key");
    assertThat(status.get("reproductions").findValuesAsText("name"))
        .containsExactly("app-outage-orders", "app-outage-payments");
    assertThat(alertsIn(status, 0)).doesNotContain("\"firing\"");
    assertThat(alertsIn(status, 1)).contains("PaymentsFailing", "\"firing\"");

    server.close();
    start(directory);
    assertThat(server.get(tuning)).isEqualTo(status);
  }

  private String alertsIn(JsonNode status, int index) {
    JsonNode run = status.at("/reproductions/" + index);
    assertThat(run.get("scenario").asText()).contains("customers").doesNotContain("sale");
    JsonNode sandbox =
        post(
            "/api/sandboxes",
            Map.of(
                "scenario", run.get("scenario"),
                "seed", run.at("/failure/seed"),
                "rules", status.at("/order/rules"),
                "profile", run.has("profile") ? run.get("profile") : status.at("/order/profile"),
                "speed", 0));
    String path = "/api/sandboxes/" + sandbox.get("id").asText();
    int second = run.at("/failure/fromSeconds").asInt() + 150;
    server.runTo(path, second, sandbox.at("/tokens/trainer").asText());
    return server.get(path + "/prometheus/api/v1/alerts").at("/data/alerts").toString();
  }

  @Test
  void gapsAreReportedBeforeTheEndAndKeptOnCancellation() {
    String tuning = tuning(Map.of("faults", List.of("all")));
    Poll.until(() -> !server.get(tuning).path("gaps").isEmpty());
    JsonNode gap = server.get(tuning).at("/gaps/0");

    JsonNode status = RunningServer.json(server.send("DELETE", tuning, "", ""));

    assertThat(Contract.errors("Tuning", status)).isEmpty();
    assertThat(status.get("gaps")).contains(gap);
    assertThat(gap.get("harm").asText())
        .startsWith(Math.round(100 * gap.get("share").asDouble()) + " % ");
  }

  @Test
  void contradictionsAndExcessiveWorkAreRefused() {
    assertThat(refusal(submit(Map.of("scenario", "time-jump")))).contains("send one of them");
    assertThat(refusal(submit(Map.of("faults", List.of("nothing"))))).contains("no fault or");
    assertThat(refusal(post("/api/tunings", Map.of()))).contains("rules is required");
    assertThat(refusal(submit(Map.of("lastSeed", 1000)))).contains("at most 10,000");
    String large = SYSTEM.replace("service: payments }", "service: payments, count: 9 }");
    assertThat(refusal(submit(Map.of("system", large)))).contains("skew.limits.nodes");
    assertThat(refusal(submit(Map.of("require", "new-gaps<=0")))).contains("add against");
    assertThat(refusal(post("/api/tunings", Map.of("rules", RULES, "require", "coverage>=0.9"))))
        .contains("add system");
  }

  private static String refusal(JsonNode problem) {
    assertThat(problem.get("status").asInt()).isEqualTo(400);
    return problem.get("detail").asText();
  }
}
