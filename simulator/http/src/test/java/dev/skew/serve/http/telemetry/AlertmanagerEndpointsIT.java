package dev.skew.serve.http.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.oracle.RealTools;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.SandboxFixture;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** On-call in a drill that is paused at 20 seconds, with one alert for each target. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlertmanagerEndpointsIT {

  private RunningServer server;
  private SandboxFixture sandbox;
  private Instant before;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @BeforeEach
  void runDrill() {
    before = Instant.now();
    sandbox = SandboxFixture.of(server, 10, true);
    server.runTo(sandbox.path(), 20, sandbox.trainer());
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> send(String method, String route, String body) {
    return server.send(
        method, sandbox.path() + "/alertmanager/api/v2/" + route, body, sandbox.onCall());
  }

  private JsonNode get(String route) {
    return RunningServer.json(send("GET", route, ""));
  }

  private JsonNode own(String route) {
    return RunningServer.json(server.send("GET", sandbox.path() + route, "", sandbox.onCall()));
  }

  /** A silence of etcd between two seconds from now. */
  private static ObjectNode silence(int from, int until) {
    Instant now = Instant.now();
    return (ObjectNode)
        JsonText.tree(
            json ->
                json.put("matchers", List.of(Map.of("name", "job", "value", "etcd")))
                    .put("startsAt", now.plusSeconds(from).toString())
                    .put("endsAt", now.plusSeconds(until).toString())
                    .put("createdBy", "kim")
                    .put("comment", "upgrade"));
  }

  private String post(JsonNode silence) {
    HttpResponse<String> response = send("POST", "silences", silence.toString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return RunningServer.json(response).get("silenceID").asText();
  }

  private String refusal(String route, Object body) {
    HttpResponse<String> response = send("POST", route, body.toString());
    return response.statusCode() + " " + response.body();
  }

  private static Instant time(JsonNode owner, String name) {
    return Instant.parse(owner.get(name).asText());
  }

  @Test
  void alertsAreFilteredAndGroupedAndStartInWallTime() {
    JsonNode alerts = get("alerts?filter=job%3D%22etcd%22&filter=instance%3D~.%2B");

    assertThat(alerts).hasSize(3);
    // The 20 skipped seconds end at the time of the fast-forward.
    JsonNode own =
        RunningServer.json(server.send("GET", sandbox.path() + "/alerts", "", sandbox.trainer()))
            .get("alerts")
            .valueStream()
            .filter(each -> each.get("labels").equals(alerts.at("/0/labels")))
            .findFirst()
            .orElseThrow();
    long ageMillis = Math.round(1_000 * (20 - own.get("firedAt").asDouble()));
    assertThat(time(alerts.get(0), "startsAt").plusMillis(ageMillis))
        .isBetween(before.minusSeconds(1), Instant.now());
    assertThat(time(alerts.get(0), "endsAt")).isAfter(Instant.now());
    assertThat(get("alerts").findValuesAsText("fingerprint"))
        .isSorted()
        .hasSameSizeAs(own("/alerts").get("alerts"));
    assertThat(get("alerts?active=0")).isEmpty();
    assertThat(get("alerts?receiver=team")).isEmpty();
    assertThat(get("receivers"))
        .map(each -> each.get("name").asText())
        .containsExactly("on-call", "team");
    JsonNode groups = get("alerts/groups?filter=job%3Detcd");
    assertThat(groups).hasSize(1);
    assertThat(groups.at("/0/labels")).hasToString("{\"alertname\":\"SomethingRuns\"}");
    assertThat(groups.at("/0/receiver/name").asText()).isEqualTo("on-call");
    assertThat(groups.at("/0/alerts")).hasSize(3);
  }

  @Test
  void aSilenceLastsVirtualTimeAndStartsAtOnceIfTheClientsClockIsALittleAhead() {
    String id = post(silence(2, 62));

    JsonNode stored = own("/silences").at("/silences/0");
    assertThat(List.of(stored.get("from").asDouble(), stored.get("until").asDouble()))
        .containsExactly(20.0, 80.0);
    assertThat(get("alerts?active=false").findValues("silencedBy"))
        .hasSize(3)
        .allMatch(each -> each.get(0).asText().equals(id));
    server.runTo(sandbox.path(), 60, sandbox.trainer());
    Instant asked = Instant.now();
    assertThat(time(get("silence/" + id), "endsAt"))
        .isBetween(asked.plusSeconds(19), Instant.now().plusSeconds(20));
    server.runTo(sandbox.path(), 80, sandbox.trainer());
    assertThat(get("silence/" + id).at("/status/state").asText()).isEqualTo("expired");
  }

  @Test
  void anUpdateKeepsTheIdUnlessItChangesTheMatchers() {
    String id = post(silence(0, 60));
    server.runTo(sandbox.path(), 30, sandbox.trainer());
    ObjectNode read = (ObjectNode) get("silence/" + id);

    read.put("endsAt", time(read, "startsAt").plus(Duration.ofHours(1)).toString());
    assertThat(post(read)).isEqualTo(id);
    assertThat(own("/silences").findValues("until"))
        .map(JsonNode::asDouble)
        .containsExactly(3620.0);

    read.withObject("/matchers/0").put("value", "store");
    assertThat(post(read)).isNotEqualTo(id);
    assertThat(own("/silences").findValues("from"))
        .map(JsonNode::asDouble)
        .containsExactly(20.0, 30.0);
    assertThat(own("/silences").findValues("until"))
        .map(JsonNode::asDouble)
        .containsExactly(30.0, 3620.0);
  }

  @Test
  void silencesAreListedByState() {
    String expired = post(silence(300, 400));
    String pending = post(silence(100, 200));
    String active = post(silence(-100, 900));

    assertThat(send("DELETE", "silence/" + expired, "").statusCode()).isEqualTo(200);

    JsonNode all = get("silences");
    assertThat(all.findValuesAsText("id")).containsExactly(active, pending, expired);
    assertThat(all.findValuesAsText("state")).containsExactly("active", "pending", "expired");
    assertThat(all.at("/2/startsAt")).isEqualTo(all.at("/2/endsAt"));
    assertThat(get("silences?expired=false").findValuesAsText("id"))
        .containsExactly(active, pending);
    assertThat(get("silences?active=false&pending=false").findValuesAsText("id"))
        .containsExactly(expired);
    assertThat(get("silences?filter=job%3Dstore")).isEmpty();
  }

  @Test
  void aSilenceKeepsItsAnnotations() {
    String plain = post(silence(0, 60));
    String annotated = post(silence(0, 60).putPOJO("annotations", Map.of("ticket", "OPS-1")));
    send("DELETE", "silence/" + annotated, "");

    assertThat(get("silence/" + plain).get("annotations")).hasToString("{}");
    assertThat(get("silence/" + annotated).at("/annotations/ticket").asText()).isEqualTo("OPS-1");
  }

  @Test
  void groupsNameTheirMutingIntervalsAndReceiversHaveLabels() {
    String routing =
"""
route:
  receiver: chat
  routes:
    - { receiver: chat, continue: true }
    - { receiver: day, active_time_intervals: [past], continue: true }
    - { receiver: pager, mute_time_intervals: [past, always] }
receivers: [{ name: chat }, { name: day }, { name: pager, labels: { owner: sre } }]
inhibit_rules: [{ source_matchers: [alertname=A], target_matchers: [alertname=B] }]
time_intervals:
  - { name: past, time_intervals: [{ years: ['2001'] }] }
  - { name: always, time_intervals: [{ years: ['2001:2999'] }] }
""";
    String rules =
        "groups: [{name: g, interval: 5s, rules: [{alert: A, expr: vector(1)}, {alert: B, expr: vector(2)}]}]";
    String scenario = "name: a\nduration: 1m\ntopology: {nodes: [{role: etcd}]}";
    JsonNode created =
        server.post(
            "/api/sandboxes",
            JsonText.of(
                Map.of("scenario", scenario, "rules", rules, "routing", routing, "speed", 0)));
    assertThat(created.has("id")).as(created.toString()).isTrue();
    String path = "/api/sandboxes/" + created.get("id").asText();
    server.runTo(path, 20, "");
    String api = path + "/alertmanager/api/v2/";

    JsonNode groups = server.get(api + "alerts/groups?filter=alertname%3DA");

    assertThat(groups.findValues("mutedBy")).hasToString("[[], [\"past\"], [\"always\"]]");
    assertThat(groups.findValuesAsText("state"))
        .containsExactly("active", "suppressed", "suppressed");
    assertThat(groups.findValues("routeLabels")).hasSize(3);
    assertThat(server.get(api + "alerts/groups?muted=false")).hasSize(1);
    assertThat(server.get(api + "alerts/groups?receiver_matchers=owner%3Dsre")).hasSize(1);
    assertThat(server.get(api + "alerts?receiver_matchers=owner%3Dother")).isEmpty();
    assertThat(server.get(api + "alerts?inhibited=false").findValues("mutedBy"))
        .hasToString("[[]]");
    assertThat(server.get(api + "receivers?receiver_matchers=owner%3Dsre"))
        .hasToString("[{\"labels\":{\"name\":\"pager\",\"owner\":\"sre\"},\"name\":\"pager\"}]");
  }

  @Test
  void errorsHaveTheFormatOfAlertmanager() {
    ObjectNode everything = silence(0, 60);
    everything.withObject("/matchers/0").put("value", "");

    assertThat(refusal("silences", silence(60, 30))).startsWith("400 \"").contains("before end");
    assertThat(refusal("silences", silence(-60, -30))).contains("can't be in the past");
    assertThat(refusal("silences", silence(0, 60).put("endsAt", "9999-01-01T00:00:00Z")))
        .contains("within 70 years");
    assertThat(refusal("silences", silence(0, 60).put("endsAt", "soon"))).startsWith("400");
    assertThat(refusal("silences", everything)).contains("must not match the empty string");
    everything.withObject("/matchers/0").put("name", "").put("value", "x");
    assertThat(refusal("silences", everything)).contains("requires a name");
    assertThat(refusal("silences", silence(0, 60).without("comment")))
        .isEqualTo("422 {\"code\":602,\"message\":\"comment in body is required\"}");
    assertThat(refusal("silences", silence(0, 60).put("id", "nosuch"))).startsWith("404");
    assertThat(refusal("silences", "{")).startsWith("400");
    assertThat(refusal("alerts", "[]")).startsWith("400 \"alerts cannot be added");
    assertThat(get("alerts?filter=job").asText()).isEqualTo("bad matcher format: job");
    assertThat(get("alerts?receiver=(").asText()).startsWith("failed to parse receiver param");
    assertThat(get("nosuch").get("message").asText())
        .isEqualTo("path /api/v2/nosuch was not found");
    assertThat(send("GET", "silence/nosuch", "").statusCode()).isEqualTo(404);
    assertThat(send("DELETE", "silence/nosuch", "").statusCode()).isEqualTo(404);
    assertThat(own("/silences").get("silences")).isEmpty();
  }

  @Test
  void theStorageLimitOfSilencesApplies() {
    ObjectNode large = silence(0, 60).put("comment", "x".repeat(32_000));
    for (int i = 0; i < 62; i++) {
      post(large);
    }

    assertThat(refusal("silences", large)).startsWith("400").contains("exceed their limit");
  }

  @Test
  void aSilenceMustFitIntoACommand() {
    ObjectNode large = silence(0, 60).put("comment", "x".repeat(40_000));

    assertThat(refusal("silences", large)).startsWith("400").contains("at most 32768 characters");
    assertThat(get("silences")).isEmpty();
  }

  @Test
  void theRealAmtoolWorks(@TempDir Path home) throws Exception {
    RealTools.require("amtool");
    Files.writeString(
        home.resolve("http.yml"), "authorization: {credentials: '" + sandbox.onCall() + "'}");

    assertThat(amtool(home, "alert query -o extended job=etcd").lines()).hasSize(4);
    String id = amtool(home, "silence add -a kim -c upgrade -d 1h job=etcd");
    assertThat(own("/silences").at("/silences/0/until").asDouble()).isEqualTo(3620);
    assertThat(amtool(home, "alert query --silenced")).contains("SomethingRuns", "suppressed");
    assertThat(amtool(home, "silence query -o extended")).contains(id, "job=\"etcd\"", "upgrade");
    assertThat(amtool(home, "silence update -d 2h " + id)).contains(id);
    assertThat(own("/silences").at("/silences/0/until").asDouble()).isEqualTo(7220);
    assertThat(amtool(home, "silence expire " + id)).isEmpty();
    assertThat(amtool(home, "silence query -q --expired")).isEqualTo(id);
    assertThat(amtool(home, "config routes")).contains("default-route  receiver: team");
    assertThat(amtool(home, "config routes test severity=page")).isEqualTo("on-call");
  }

  private String amtool(Path home, String line) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            "amtool",
            "--alertmanager.url=" + server.uri(sandbox.path() + "/alertmanager"),
            "--http.config.file=" + home.resolve("http.yml"),
            "--no-version-check");
    builder.command().addAll(List.of(line.split(" ", -1)));
    builder.environment().put("HOME", home.toString());
    Process amtool = builder.redirectErrorStream(true).start();
    String output = new String(amtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(amtool.waitFor()).as(output).isZero();
    return output.strip();
  }
}
