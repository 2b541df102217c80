package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * In a drill, the on-call role gets the trainer's responses without anything that reveals the
 * faults.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolesIT {

  /** Fields that only a trainer gets, all of them in the description of a sandbox. */
  private static final Set<String> TRAINER_FIELDS =
      Set.of("scenario", "seed", "story", "endSeconds", "traceHash", "traceHashAt");

  /** Events that only a trainer gets. */
  private static final Pattern FAULT = Pattern.compile("id: \\S+\nevent: fault\n.*\n\n");

  /** Wall-clock timestamps differ between calls for either role. */
  private static final Pattern WALL_TIME = Pattern.compile("\"value\":\\[[\\d.]+,");

  private static final List<String> QUERIES =
      List.of(
          "query?query=" + encoded("{__name__=~\".+\"}"),
          "labels",
          "label/job/values",
          "metadata",
          "rules",
          "alerts",
          "targets",
          "status/buildinfo");

  private RunningServer server;
  private SandboxFixture drill;
  private String hash;

  @BeforeAll
  void runDrill(@TempDir Path directory) {
    server = new RunningServer(directory, "");
    drill = SandboxFixture.of(server, 1, true);
    command(
        drill.trainer(),
        "chaos node slow --nodes store-1 --factor 3 --duration 20s",
        "act-of-the-trainer");
    server.runToEnd(drill.path(), drill.trainer());
    hash =
        RunningServer.json(server.send("GET", drill.path(), "", drill.trainer()))
            .get("traceHash")
            .asText();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> command(String token, String line, String id) {
    ObjectNode request = new ObjectMapper().createObjectNode().put("command", line).put("id", id);
    return server.send("POST", drill.path() + "/commands", request.toString(), token);
  }

  @TestFactory
  Stream<DynamicTest> everyRouteHidesTheFaults() {
    return DocumentedCall.all(OpenApi.get(), Map.of("id", drill.id())).stream()
        .filter(call -> call.path().startsWith(drill.path()))
        .map(
            call ->
                DynamicTest.dynamicTest(
                    call.route() + " " + call.body(),
                    () -> {
                      if (isForTrainers(call)) {
                        assertForbidden(call);
                      } else {
                        assertSame(call.method(), withFixedTimes(call), call.body());
                      }
                    }));
  }

  /** On the wall clock, two scrapes of the same state differ. */
  private static String withFixedTimes(DocumentedCall call) {
    String separator = call.path().contains("?") ? "&" : "?";
    return call.route().endsWith("/metrics")
        ? call.path() + separator + "virtual=true"
        : call.path();
  }

  /**
   * The example commands inject faults, so they require the trainer although the route does not.
   */
  private static boolean isForTrainers(DocumentedCall call) {
    return !call.operation().get("security").toString().contains("onCall")
        || call.path().endsWith("/commands");
  }

  private void assertForbidden(DocumentedCall call) {
    HttpResponse<String> response =
        server.send(call.method(), call.path(), call.body(), drill.onCall());

    assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
    assertRevealsNothing(response);
    assertThat(server.send(call.method(), call.path(), call.body(), "").statusCode())
        .as("without a token")
        .isEqualTo(403);
  }

  private void assertSame(String method, String path, String body) {
    HttpResponse<String> trainer = server.send(method, path, body, drill.trainer());
    HttpResponse<String> onCall = server.send(method, path, body, drill.onCall());

    assertThat(onCall.statusCode()).isEqualTo(trainer.statusCode());
    if (!path.endsWith("/silences")
        || method.equals("GET")) { // Each POST creates a different silence.
      assertThat(comparable(onCall.body()))
          .isEqualTo(comparable(withoutTrainerData(trainer.body())));
    }
    if (path.endsWith("/drill")) {
      // Like a solo attempt, a hosted one shows its seed after the end.
      ObjectNode status = RunningServer.json(onCall).deepCopy();
      assertThat(status.withObjectProperty("course").remove("seed").asLong())
          .isEqualTo(SandboxFixture.SEED);
      assertRevealsNothing(status.toString() + onCall.headers().map());
    } else if (!isDebriefRoute(path)) {
      assertRevealsNothing(onCall);
    }
  }

  /** These routes reveal the faults once the drill has ended. */
  private static boolean isDebriefRoute(String path) {
    return path.matches(
        ".*/(drill/(score|report|reference|postmortem)|client-history|summary|effects)");
  }

  private static String comparable(String body) {
    return WALL_TIME
        .matcher(OnCallResponses.withoutSilenceTimes(body))
        .replaceAll("\"value\":[now,");
  }

  private static String withoutTrainerData(String body) {
    if (body.startsWith("{\"id\":")) {
      ObjectNode sandbox = RunningServer.json(body).deepCopy();
      return sandbox.remove(TRAINER_FIELDS).toString();
    }
    return FAULT.matcher(body).replaceAll("");
  }

  private void assertRevealsNothing(HttpResponse<String> response) {
    assertRevealsNothing(response.body() + response.headers().map());
  }

  private void assertRevealsNothing(String text) {
    assertThat(text)
        .doesNotContain(
            SandboxFixture.NAME,
            Long.toString(SandboxFixture.SEED),
            SandboxFixture.FAULT,
            SandboxFixture.FAULT_NAME,
            "node slow",
            hash);
  }

  @Test
  void noQueryRevealsTheFaults() {
    for (String each : QUERIES) {
      assertSame("GET", drill.path() + "/prometheus-virtual/api/v1/" + each, "");
    }
    for (JsonNode each : server.get(drill.path() + "/dashboards").get("dashboards")) {
      assertSame("GET", drill.path() + "/dashboards/" + each.get("name").asText(), "");
    }
    for (JsonNode table : sql("SHOW TABLES").get("rows")) {
      assertSame("POST", drill.path() + "/sql", query("SELECT * FROM " + table.get(0).asText()));
    }
    assertRevealsNothing(server.send("GET", "/api/sandboxes", "", drill.onCall()));
    assertRevealsNothing(server.send("GET", "/metrics", "", drill.onCall()));
  }

  private JsonNode sql(String query) {
    return server.post(drill.path() + "/sql", query(query));
  }

  private static String query(String query) {
    return new ObjectMapper().createObjectNode().put("query", query).toString();
  }

  @Test
  void onCallEventIdsHaveNoGaps() {
    String trainer = server.send("GET", drill.path() + "/events", "", drill.trainer()).body();
    List<String> ids = new ArrayList<>();
    server
        .send("GET", drill.path() + "/events", "", drill.onCall())
        .body()
        .lines()
        .filter(line -> line.startsWith("id: "))
        .forEach(line -> ids.add(line.substring(4)));

    assertThat(trainer).contains("event: fault", SandboxFixture.FAULT);
    assertThat(ids)
        .isNotEmpty()
        .isEqualTo(IntStream.rangeClosed(1, ids.size()).mapToObj(Integer::toString).toList());
  }

  @Test
  void guessingAnIdDoesNotRevealTheTrainersCommand() {
    HttpResponse<String> guess =
        command(drill.onCall(), "chaos writes resume", "act-of-the-trainer");

    assertThat(guess.statusCode()).isEqualTo(409);
    assertRevealsNothing(guess);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
