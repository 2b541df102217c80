package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.testkit.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Incidents with a written scenario, and sandboxes that play their steps. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class IncidentStepsIT {

  private static final String POSTMORTEM =
      """
      # Orders stalled behind a migration, 2025-03-04

      - 09:40 UTC The schema change is approved
      - 10:00 UTC All requests to orders fail
      - 10:03 UTC The error rate is back to normal
      """;

  private static final String LOCK =
      """
      name: lock
      start: 2025-03-04T09:58:00Z
      duration: 7m
      topology: { nodes: [{ role: postgres }, { role: service, service: orders }] }
      services: { graph: [{ name: orders, endpoints: [{ name: POST /orders, calls: [postgres] }] }] }
      workloads: [{ name: users, target: services, start: 5s, open: { rate: 1/s } }]
      timeline:
        - { id: migration, at: 2m, for: 3m, fault: chaos postgres lock-queue }
      """;

  /** Every ID and text has the word that a trainee must not see. */
  private static final String STORY =
      """
      name: spoiler
      start: 2025-03-05T10:00:00Z
      duration: 2m
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - id: spoiler-crash
          at: 20s
          text: A member crashes (spoiler)
          command: chaos node crash --nodes etcd-1
        - id: spoiler-down
          after: spoiler-crash
          when: { metric: up == 0 }
          text: It is seen to be down (spoiler)
        - id: spoiler-restart
          after: spoiler-down
          delay: 20s
          role: response
          text: We restart it (spoiler)
          command: chaos node restart --nodes etcd-1
        - after: spoiler-restart
          text: It is back (spoiler)
          expect: { metric: min(up), comparator: equal, value: 1, start: 30s }
      """;

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "limits.nodes = 100");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void aWrittenScenarioIsReplayedPlayedAndDrilledAsItIs() {
    String incident =
        create(Map.of("timelines", List.of(file(POSTMORTEM)), "answers", Map.of("start", "row-2")));

    JsonNode written = write(incident, LOCK);
    JsonNode check = analyze(incident + "/replay").get("check");

    assertThat(written.get("scenario").asText()).isEqualTo(LOCK);
    assertThat(written.get("notices")).isEmpty();
    assertThat(check.get("result").asText()).as(check.toString()).isEqualTo("matches");
    assertThat(check.get("steps").findValuesAsText("command"))
        .anyMatch(it -> it.contains("lock-queue"));
    assertThat(server.get(incident + "/drill").get("scenario").asText()).contains("lock-queue");
    assertThat(server.send("GET", incident + "/report", "", "").body()).contains("lock-queue");
    assertThat(analyze(incident + "/import").toString()).contains("lock-queue");
    String played = sandbox(server.get(incident + "/playback").get("scenario").asText(), 1);
    assertThat(statuses(played)).containsExactly("waiting");
  }

  @Test
  void otherEditsKeepTheTextAndApplyAfterAReturnToTheDraft() {
    String incident = create(Map.of("timelines", List.of(file(POSTMORTEM)), "written", file(LOCK)));

    JsonNode answered =
        server.post(incident + "/answers", "{\"answers\": {\"severity\": \"40%\"}}");
    JsonNode onSystem =
        server.post(incident + "/scenario", JsonText.of(Map.of("scenario", file(LOCK))));
    JsonNode drafted = server.post(incident + "/written", "{\"scenario\": null}");

    assertThat(answered.at("/impact/failedShare").asDouble()).isEqualTo(0.4);
    assertThat(answered.at("/notices/0").asText()).startsWith("The written scenario is unchanged");
    assertThat(onSystem.get("scenario").asText()).isEqualTo(LOCK);
    assertThat(drafted.get("written").asBoolean()).isFalse();
    assertThat(drafted.get("scenario").asText())
        .contains("POST /orders")
        .doesNotContain("lock-queue");
  }

  @Test
  void anUneditedDraftKeepsItsImpactWhenItIsWritten() {
    String incident = create(Map.of("timelines", List.of(file(POSTMORTEM))));
    JsonNode drafted = server.get(incident);

    JsonNode written = write(incident, drafted.get("scenario").asText());

    assertThat(written.get("written").asBoolean()).isTrue();
    for (String field : List.of("start", "origin", "impact", "replay", "changes")) {
      assertThat(written.get(field)).as(field).isEqualTo(drafted.get(field));
    }
  }

  @Test
  void aRejectedEditLeavesTheTextAsItWas() {
    String incident = create(Map.of("timelines", List.of(file(POSTMORTEM)), "written", file(LOCK)));
    String route = incident + "/written";

    assertThat(write(incident, LOCK.replace("lock-queue", "lock-qeue")).at("/problems/0").asText())
        .contains(":8:");
    assertThat(
            write(
                    incident,
                    LOCK.replace("role: postgres", "role: etcd, count: 101 }, { role: postgres"))
                .toString())
        .contains("skew.limits.nodes");
    assertThat(status(route, "{}")).isEqualTo(400);
    assertThat(status(route, "{\"scenario\": null, \"revision\": 7}")).isEqualTo(409);
    assertThat(status(incident + "/import", "{\"sooner\": \"1m\"}")).isEqualTo(400);
    assertThat(server.get(incident).get("scenario").asText()).isEqualTo(LOCK);
  }

  @Test
  void stepsAloneAreAnIncidentWithoutADraft() {
    String incident = create(Map.of("written", file(STORY)));

    JsonNode check = analyze(incident + "/replay").get("check");

    assertThat(check.get("summary").asText()).startsWith("4 of 4 steps reproduced");
    assertThat(write(incident, STORY.replace("at: 20s", "at: 25s")).at("/changes/0/at").asInt())
        .isEqualTo(25);
    assertThat(status(incident + "/written", "{\"scenario\": null}")).isEqualTo(409);
    assertThat(status(incident + "/answers", "{\"answers\": {}}")).isEqualTo(409);
    String noSteps = STORY.substring(0, STORY.indexOf("timeline:"));
    assertThat(write(incident, noSteps).get("detail").asText()).contains("needs steps");
  }

  @Test
  void aTakeoverKeepsThePastAndOmitsTheResponseThatWaits() {
    String played = sandbox(STORY, 10);
    assertThat(statuses(played)).containsOnly("waiting");
    assertThat(status(played + "/story/takeover", "{\"step\": \"spoiler-crash\"}")).isEqualTo(409);
    assertThat(status(played + "/story/takeover", "{\"step\": \"other\"}")).isEqualTo(400);
    server.runTo(played, 110, "");
    assertThat(statuses(played)).containsExactly("scripted", "emerged", "scripted", "checking");
    server.runToEnd(played, "");
    assertThat(statuses(played)).containsExactly("scripted", "emerged", "scripted", "emerged");

    String branch = takeOver(played, "spoiler-down");
    String later = takeOver(played, "step 4");
    server.runToEnd(branch, "");
    server.runToEnd(later, "");

    assertThat(statuses(branch)).containsExactly("scripted", "emerged", "omitted", "missed");
    assertThat(server.get(branch).has("divergence")).isFalse();
    assertThat(server.get(later).get("traceHash")).isEqualTo(server.get(played).get("traceHash"));
  }

  @Test
  void aTakeoverInheritsOnlyTheSilencesThatStartedBeforeItsStep() {
    String played = sandbox(STORY, 10);
    silence(played, "before the crash");
    server.runTo(played, 30, "");
    silence(played, "after the crash");
    server.runTo(played, 110, "");

    assertThat(silences(takeOver(played, "spoiler-crash"))).containsExactly("before the crash");
    assertThat(silences(takeOver(played, "spoiler-restart")))
        .containsExactlyInAnyOrder("before the crash", "after the crash");
  }

  @Test
  void aTakeoverOfADraftKeepsTheFaultThatItsResponseEnds() {
    String postmortem =
        """
        - 2025-03-04 10:00 UTC All requests to the orders service fail
        - 2025-03-04 10:01 UTC After the fix, the error rate is back to normal
        """;
    String incident = create(Map.of("timelines", List.of(file(postmortem))));
    String played = sandbox(server.get(incident + "/playback").get("scenario").asText(), 1);
    server.runToEnd(played, "");

    String branch = takeOver(played, "row-2");
    server.runToEnd(branch, "");

    assertThat(server.get(played + "/faults").at("/faults/0/to").isNumber()).isTrue();
    assertThat(server.get(branch + "/faults").at("/faults/0/to").isNull()).isTrue();
    assertThat(statuses(branch)).endsWith("omitted");
    assertThat(server.get(branch).has("divergence")).isFalse();
  }

  @Test
  void noRouteShowsTheStepsToATraineeDuringTheDrill() {
    String drill =
        server.get(create(Map.of("written", file(STORY))) + "/drill").get("scenario").asText();
    JsonNode created =
        server.post(
            "/api/sandboxes", JsonText.of(Map.of("scenario", drill, "drill", true, "speed", 0)));
    String id = created.get("id").asText();
    String path = "/api/sandboxes/" + id;
    String trainee = created.at("/tokens/onCall").asText();
    server.runTo(path, 60, created.at("/tokens/trainer").asText());
    List<String> routes =
        ContractIT.routes().keySet().stream()
            .filter(route -> route.startsWith("GET /api/sandboxes/{id}"))
            .map(route -> route.substring("GET ".length()).replace("{id}", id))
            .filter(route -> !route.contains("{") && !route.endsWith("/events"))
            .toList();

    assertThat(routes).contains(path + "/story", path + "/timeline", path + "/drill/postmortem");
    for (String route : routes) {
      assertThat(server.send("GET", route, "", trainee).body()).as(route).doesNotContain("spoiler");
    }
    assertThat(server.send("GET", path + "/story", "", trainee).statusCode()).isEqualTo(403);
    assertThat(server.send("GET", path + "/story", "", "").statusCode()).isIn(401, 403);
  }

  private static Map<String, String> file(String text) {
    return Map.of("name", "file", "text", text);
  }

  private String create(Map<String, ?> body) {
    HttpResponse<String> response = server.send("POST", "/api/incidents", JsonText.of(body), "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return response.headers().firstValue("Location").orElseThrow();
  }

  private JsonNode write(String incident, String scenario) {
    return server.post(incident + "/written", JsonText.of(Map.of("scenario", scenario)));
  }

  private int status(String route, String body) {
    return server.send("POST", route, body, "").statusCode();
  }

  private JsonNode analyze(String route) {
    assertThat(status(route, "{}")).isEqualTo(201);
    Poll.until(() -> !server.get(route).get("state").asText().equals("running"));
    JsonNode status = server.get(route);
    assertThat(status.get("error").asText()).isEmpty();
    return status.get("result");
  }

  private String sandbox(String scenario, int second) {
    JsonNode created =
        server.post("/api/sandboxes", JsonText.of(Map.of("scenario", scenario, "speed", 0)));
    String path = "/api/sandboxes/" + created.get("id").asText();
    server.runTo(path, second, "");
    return path;
  }

  private String takeOver(String sandbox, String step) {
    JsonNode branch = server.post(sandbox + "/story/takeover", JsonText.of(Map.of("step", step)));
    return "/api/sandboxes/" + branch.get("id").asText();
  }

  private void silence(String sandbox, String comment) {
    List<Map<String, String>> matchers = List.of(Map.of("name", "job", "value", "etcd"));
    server.post(
        sandbox + "/silences", JsonText.of(Map.of("matchers", matchers, "comment", comment)));
  }

  private List<String> silences(String sandbox) {
    return server.get(sandbox + "/silences").findValuesAsText("comment");
  }

  private List<String> statuses(String sandbox) {
    return server.get(sandbox + "/story").findValuesAsText("status");
  }
}
