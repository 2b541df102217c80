package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.course.Course;
import dev.skew.rehearse.course.CourseDrill;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.serve.training.MemberDown;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CourseEndpointsTest {

  private static final CourseDrill DRILL = Course.standard().find("member-down").orElseThrow();
  private static final String SERVER_TOKEN = "token-of-the-test-server";

  private RunningServer server;

  /** A course drill as the on-call token sees it. */
  private record Played(RunningServer server, JsonNode started) {

    static Played start(RunningServer server, Map<String, ?> order) {
      return new Played(
          server,
          RunningServer.json(
              server.ask("POST", "/api/course/attempts", Bodies.text(order), SERVER_TOKEN)));
    }

    String id() {
      return started.required("id").asText();
    }

    JsonNode ask(String method, String path, Map<String, ?> body) {
      return RunningServer.json(
          server.ask(
              method,
              "/api/sandboxes/" + id() + path,
              body.isEmpty() ? "" : Bodies.text(body),
              started.required("token").asText()));
    }

    JsonNode get(String path) {
      return ask("GET", path, Map.of());
    }

    JsonNode type(String line) {
      return ask("POST", "/shell", Map.of("line", line, "session", "s"));
    }
  }

  private static RunningServer open(Path directory, String more) {
    return new RunningServer(directory, "http.token = " + SERVER_TOKEN + ", " + more);
  }

  private static JsonNode asTrainer(RunningServer server, String path) {
    return RunningServer.json(server.ask("GET", path, "", SERVER_TOKEN));
  }

  private static void assertDescribed(String schema, JsonNode body) {
    JsonNode described = OpenApi.get().document().at("/components/schemas/" + schema);
    assertThat(Contract.errors(described, body.toString())).isEmpty();
  }

  @BeforeAll
  void start(@TempDir Path directory) {
    server = open(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void aResultOutlivesTheServerAndTheSandbox(@TempDir Path directory) {
    playAndRestart(directory, "");
  }

  @Test
  @Tag("soak")
  void progressIsKeptInPostgresql(@TempDir Path directory, @TempDir Path database)
      throws IOException, InterruptedException {
    try (PostgresServer postgres = PostgresServer.in(database)) {
      playAndRestart(
          directory,
          "journal { kind = postgresql, url = \"%s\", user = %s, password = %s }, "
              .formatted(postgres.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD));
    }
  }

  private static void playAndRestart(Path directory, String journal) {
    Map<String, String> order = Map.of("trainee", "Zoë K", "drill", DRILL.name(), "step", "15s");
    String id;
    try (RunningServer first = open(directory, journal)) {
      Played drill = Played.start(first, order);
      id = drill.id();
      assertThat(drill.type("wait").at("/notices/0/kind").asText()).isEqualTo("page");
      drill.type(MemberDown.RESPONSE);
      JsonNode last = drill.type("finish");

      assertThat(last.at("/score/resolved").asBoolean()).as(last.toString()).isTrue();
      assertThat(last.get("notices").findValuesAsText("kind")).endsWith("end");
      assertDescribed("Printed", last);
      assertThat(drill.get("/drill/reference").get("path").toString()).contains("claim ");
    }

    try (RunningServer second = open(directory, journal + "limits.sandboxes = 1")) {
      JsonNode course = asTrainer(second, "/api/sandboxes/" + id + "/drill").get("course");
      assertThat(course.get("path").findValuesAsText("line")).startsWith("wait").endsWith("finish");
      assertThat(asTrainer(second, "/api/sandboxes/" + id).has("divergence")).isFalse();
      assertDescribed("CourseDrill", course);

      assertThat(Played.start(second, order).id()).isNotEqualTo(id);
      JsonNode progress = asTrainer(second, "/api/course/trainees/Zo%C3%AB%20K");
      assertThat(progress.get("passed").asInt()).isOne();
      assertThat(progress.at("/results/0/attempts").asInt()).isOne();
      assertThat(progress.at("/results/0/best/seed")).isEqualTo(course.get("seed"));
      assertThat(asTrainer(second, "/api/course/trainees").get("trainees"))
          .containsExactly(progress);
      assertDescribed("TraineeProgress", progress);
    }
  }

  @Test
  void aDrillCanBeForkedPastTheDurationOfItsScenario() {
    Played drill = Played.start(server, Map.of("drill", DRILL.name(), "step", "1s"));
    drill.type("sleep 240");
    Map<String, ?> order =
        Map.of("at", "200s", "with", List.of(Map.of("command", "chaos writes freeze")));

    JsonNode fork =
        RunningServer.json(
            server.ask(
                "POST",
                "/api/sandboxes/" + drill.id() + "/forks",
                Bodies.text(order),
                SERVER_TOKEN));

    assertThat(fork.has("comparison")).as(fork.toString()).isTrue();
    String branch = "/api/sandboxes/" + fork.get("id").asText();
    Poll.until(() -> asTrainer(server, branch).path("virtualSeconds").asInt() == 200);
    assertThat(asTrainer(server, branch).has("divergence")).isFalse();
    assertThat(asTrainer(server, branch).get("state").asText()).isEqualTo("paused");
  }

  @Test
  void everyCommandOfASteppedDrillCostsVirtualTime() {
    Played drill = Played.start(server, Map.of("drill", DRILL.name(), "step", "2s"));

    assertThat(drill.type("alerts; alerts | head -1").get("virtualSeconds").asInt()).isEqualTo(4);
    assertThat(drill.type("sleep 5").get("virtualSeconds").asInt()).isEqualTo(9);
    assertThat(drill.ask("POST", "/drill/claim", Map.of("claim", "nothing")).get("at").asInt())
        .isEqualTo(11);
    assertThat(drill.get("").get("state").asText()).isEqualTo("paused");
  }

  @Test
  void theOnCallTokenLearnsNeitherTheSeedNorTheDrillOfASurprise() {
    Played drill = Played.start(server, Map.of("surprise", true));
    JsonNode truth = asTrainer(server, "/api/sandboxes/" + drill.id());
    String name = truth.get("scenario").asText().replace("course/", "");
    List<String> secrets =
        List.of(
            truth.get("seed").asText(), name, Course.standard().find(name).orElseThrow().title());

    for (JsonNode each :
        List.of(drill.started(), drill.get(""), drill.get("/drill"), drill.type("briefing"))) {
      assertThat(each.toString()).doesNotContain(secrets);
    }
    for (String path :
        List.of("/drill/score", "/drill/report", "/drill/reference", "/recording", "/faults")) {
      assertThat(drill.get(path).get("status").asInt()).as(path).isEqualTo(403);
    }
    assertThat(truth.get("state").asText()).isEqualTo("running");
    assertThat(truth.get("speed").asDouble()).isEqualTo(1);
    assertThat(
            asTrainer(server, "/api/sandboxes/" + Played.start(server, Map.of("step", "1s")).id())
                .get("seed"))
        .isNotEqualTo(truth.get("seed"));
    server.ask("DELETE", "/api/sandboxes/" + drill.id(), "", SERVER_TOKEN);
  }

  @Test
  void aTerminalGetsPartialOutputAndCanInterruptIt() {
    Played drill = Played.start(server, Map.of("drill", DRILL.name()));
    Map<String, ?> loop = Map.of("line", "echo a; sleep 600", "session", "t", "interactive", true);

    JsonNode begun = drill.ask("POST", "/shell", loop);
    JsonNode ended =
        drill.ask("POST", "/shell/continue", Map.of("session", "t", "interrupt", true));
    JsonNode open =
        drill.ask("POST", "/shell", Map.of("line", "echo 'a", "session", "t", "interactive", true));
    JsonNode words = drill.ask("POST", "/shell/completions", Map.of("line", "brief"));

    assertThat(begun.get("running").asBoolean()).isTrue();
    assertThat(begun.get("out").asText()).isEqualTo("a\n");
    assertThat(ended.get("out").asText()).isEmpty();
    assertThat(ended.get("exitCode").asInt()).isEqualTo(130);
    assertThat(open.get("incomplete").asBoolean()).isTrue();
    assertThat(words.get("candidates")).hasToString("[\"briefing\"]");
    assertDescribed("Printed", begun);

    double paged = drill.type("wait").at("/notices/0/at").asDouble();
    assertThat(drill.get("/notices").at("/notices/0/at").asDouble()).isEqualTo(paged).isPositive();
    double resumed = drill.get("").get("virtualSeconds").asDouble();
    Poll.until(() -> drill.get("").get("virtualSeconds").asDouble() > resumed);
    server.ask("DELETE", "/api/sandboxes/" + drill.id(), "", SERVER_TOKEN);
  }

  @Test
  void badOrdersAreExplained() {
    Map<Map<String, ?>, String> refusals =
        Map.of(
            Map.of("drill", "member-dwn"), "member-down",
            Map.of("drill", "member-down", "surprise", true), "cannot be used together",
            Map.of("trainee", "<b>"), "trainee must be",
            Map.of("step", "0s"), "between 1s and 5m");

    refusals.forEach(
        (order, text) ->
            assertThat(Played.start(server, order).started().get("detail").asText())
                .contains(text));
  }

  @Test
  void theDocumentedClientResolvesItsDrill() throws IOException, InterruptedException {
    Matcher client =
        Pattern.compile("```python\\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Path.of("../docs/guides/score-automation.md")));
    assertThat(client.find()).isTrue();
    ProcessBuilder builder = new ProcessBuilder("python3", "-c", client.group(1), "1");
    builder.environment().put("SKEW_SERVER", server.uri("").toString());
    builder.environment().put("SKEW_TOKEN", SERVER_TOKEN);
    builder.environment().put("no_proxy", "*");

    Process python = startOrSkip(builder.redirectErrorStream(true));
    String output = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(python.waitFor()).as(output).isZero();
    assertThat(output).contains("page: ", "medal: gold");
  }

  private static Process startOrSkip(ProcessBuilder builder) throws IOException {
    try {
      return builder.start();
    } catch (IOException e) {
      assumeTrue(false, "python3 was not found");
      throw e;
    }
  }
}
