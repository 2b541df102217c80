package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What a sandbox says about its users, while it runs and at its end. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunSummaryEndpointsIT {

  private static final String HEALTHY =
      """
      name: healthy
      teaches: nothing fails
      duration: 30s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      workloads:
        - { name: config, target: consensus, open: { rate: 5/s }, mix: { write: 1 }, start: 5s }
      expect: [{ measure: acknowledged-writes-lost, comparator: equal, value: 0 }]
      """;

  private RunningServer server;

  /** A sandbox with its tokens. */
  private record Created(String path, String trainer, String onCall) {}

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void theDemoShowsItsLossAsItHappensAndEndsWithTheSummaryOfTheTerminal() {
    Created demo = create("partition-and-skew", /* isDrill= */ false);

    server.runTo(demo.path(), 180, demo.trainer());
    List<JsonNode> samples = listOf(server.get(demo.path() + "/effects").get("samples"));
    assertThat(status(demo, "/summary", demo.trainer())).isEqualTo(409);
    server.runToEnd(demo.path(), demo.trainer());
    JsonNode summary = server.get(demo.path() + "/summary");

    assertThat(samples).hasSize(36);
    assertThat(timesWith(samples, "/failedShare", 0))
        .hasSizeGreaterThan(15)
        .allMatch(at -> at > 20 && at <= 120);
    assertThat(timesWith(samples, "/clock/offsetSeconds", 299)).hasSize(13).startsWith(120.0);
    assertThat(timesWith(samples, "/lostWrites", 0)).isNotEmpty().allMatch(at -> at > 120);
    assertThat(server.get(demo.path() + "/effects").at("/samples/47/lostWrites").asInt())
        .isEqualTo(65);
    assertThat(server.get(demo.path() + "/effects").get("changes").findValues("at"))
        .extracting(JsonNode::asInt)
        .containsExactly(20, 110, 120);
    assertThat(summary.get("headline").asText()).isEqualTo("65 acknowledged writes were lost");
    assertThat(summary.at("/losses/notes/0").asText()).startsWith("Lost writes: 65 of the 1,094");
    assertThat(summary.at("/losses/rows/0/text").asText()).startsWith("10.2 % of requests failed");
    assertThat(summary.at("/events/rows/0/label").asText()).isEqualTo("0:20-1:50");
    assertThat(summary.at("/pages/rows").toString()).contains("ClockSkewHigh: Clock on store-1");
    assertThat(summary.get("takeaway").asText()).contains("one wrong clock loses writes");
    assertThat(summary.at("/lesson/name").asText()).isEqualTo("clocks");
  }

  @Test
  void aHealthyRunClaimsNoHarmAndSuggestsNoLesson() {
    Created healthy = create(HEALTHY, /* isDrill= */ false);

    server.runToEnd(healthy.path(), healthy.trainer());
    JsonNode summary = server.get(healthy.path() + "/summary");

    assertThat(summary.get("harmed").asBoolean()).isFalse();
    assertThat(summary.get("headline").asText()).startsWith("0 % of requests failed");
    assertThat(summary.get("takeaway").asText()).isEqualTo("nothing fails");
    assertThat(summary.has("lesson")).isFalse();
  }

  @Test
  void aRunThatTheUserHasChangedLeadsWithItsOutageAndDropsTheTakeaway() {
    Created changed = create(HEALTHY, /* isDrill= */ false);
    server.runTo(changed.path(), 10, changed.trainer());

    server.post(
        changed.path() + "/commands", "{\"command\": \"chaos node crash --nodes etcd-0,etcd-1\"}");
    server.runToEnd(changed.path(), changed.trainer());
    JsonNode summary = server.get(changed.path() + "/summary");

    assertThat(summary.get("harmed").asBoolean()).isTrue();
    assertThat(summary.get("headline").asText())
        .matches("During 0:10-.*, 100.0 % of requests failed.*");
    assertThat(summary.at("/events/rows/0/text").asText()).startsWith("Cut the power");
    assertThat(summary.has("takeaway")).isFalse();
  }

  @Test
  void aRunWithoutRequestsDoesNotClaimThatUsersWereUnharmed() {
    Created idle = create(HEALTHY.substring(0, HEALTHY.indexOf("workloads")), /* isDrill= */ false);

    server.runToEnd(idle.path(), idle.trainer());

    assertThat(server.get(idle.path() + "/summary").get("headline").asText()).contains("not known");
    assertThat(server.get(idle.path() + "/effects").toString())
        .doesNotContain("failedShare", "lostWrites");
  }

  @Test
  void onCallLearnsNothingWhileADrillRuns() {
    Created drill = create("drills/impossible-timestamps", /* isDrill= */ true);

    assertThat(status(drill, "/effects", drill.onCall())).isEqualTo(403);
    assertThat(status(drill, "/summary", drill.onCall())).isEqualTo(403);
    assertThat(status(drill, "/effects", drill.trainer())).isEqualTo(200);
  }

  private Created create(String scenario, boolean isDrill) {
    Map<String, Object> order =
        Map.of("scenario", scenario, "seed", 1, "speed", 0, "drill", isDrill);
    JsonNode created = server.post("/api/sandboxes", JsonText.of(order));
    return new Created(
        "/api/sandboxes/" + created.get("id").asText(),
        created.at("/tokens/trainer").asText(),
        created.at("/tokens/onCall").asText());
  }

  private int status(Created sandbox, String route, String token) {
    return server.send("GET", sandbox.path() + route, "", token).statusCode();
  }

  private static List<Double> timesWith(List<JsonNode> samples, String field, double above) {
    return samples.stream()
        .filter(each -> each.at(field).asDouble() > above)
        .map(each -> each.get("at").asDouble())
        .toList();
  }

  private static List<JsonNode> listOf(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }
}
