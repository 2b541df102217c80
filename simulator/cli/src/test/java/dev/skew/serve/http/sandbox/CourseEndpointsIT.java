package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.Contract;
import dev.skew.serve.http.OpenApi;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.routing.HttpSettings;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Poll;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.input.ExampleCourse;
import dev.skew.training.progress.MemberDown;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CourseEndpointsIT {

  private static final CourseDrill DRILL = Course.standard().find("member-down").orElseThrow();
  private static final String SERVER_TOKEN = "token-of-the-test-server";

  private RunningServer server;

  /** A client for a course drill that uses the on-call token. */
  private record DrillClient(RunningServer server, JsonNode started) {

    static DrillClient start(RunningServer server, Map<String, ?> request) {
      return new DrillClient(
          server,
          RunningServer.json(
              server.send("POST", "/api/course/attempts", JsonText.of(request), SERVER_TOKEN)));
    }

    String id() {
      return started.required("id").asText();
    }

    JsonNode send(String method, String path, Map<String, ?> body) {
      return RunningServer.json(
          server.send(
              method,
              "/api/sandboxes/" + id() + path,
              body.isEmpty() ? "" : JsonText.of(body),
              started.required("token").asText()));
    }

    JsonNode get(String path) {
      return send("GET", path, Map.of());
    }

    JsonNode shell(String line) {
      return send("POST", "/shell", Map.of("line", line, "session", "s"));
    }
  }

  private static RunningServer open(Path directory, String settings) {
    return new RunningServer(directory, "http.token = " + SERVER_TOKEN + ", " + settings);
  }

  private static JsonNode asTrainer(RunningServer server, String path) {
    return RunningServer.json(server.send("GET", path, "", SERVER_TOKEN));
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

  /** These seeds select a frozen process, a machine without power and a dead process. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void theMapDoesNotShowWhyAMemberIsDown(int seed) {
    DrillClient drill =
        DrillClient.start(server, Map.of("drill", "member-down", "step", "15s", "seed", seed));
    drill.shell("wait");

    assertThat(drill.get("/map").get("nodes").findValuesAsText("status"))
        .containsOnlyOnce("unreachable")
        .doesNotContain("paused", "off", "down");
  }

  @Test
  void aResultOutlivesTheServerAndTheSandbox(@TempDir Path directory) {
    playAndRestart(directory, "");
  }

  @Test
  @Tag("soak")
  void progressIsKeptInPostgresql(@TempDir Path directory, @TempDir Path database)
      throws IOException, InterruptedException {
    try (PostgresServer postgres = PostgresServer.startIn(database)) {
      playAndRestart(
          directory,
          "journal { kind = postgresql, url = \"%s\", user = %s, password = %s }, "
              .formatted(postgres.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD));
    }
  }

  private static void playAndRestart(Path directory, String journal) {
    Map<String, String> request = Map.of("trainee", "Zoë K", "drill", DRILL.name(), "step", "15s");
    String id;
    try (RunningServer first = open(directory, journal)) {
      DrillClient drill = DrillClient.start(first, request);
      id = drill.id();
      assertThat(drill.shell("wait").at("/notices/0/kind").asText()).isEqualTo("page");
      drill.shell(MemberDown.RESPONSE);
      JsonNode last = drill.shell("finish");

      assertThat(last.at("/score/resolved").asBoolean()).as(last.toString()).isTrue();
      assertThat(last.get("notices").findValuesAsText("kind")).endsWith("end");
      assertDescribed("Printed", last);
      assertThat(drill.get("/drill/reference").get("path").toString()).contains("claim ");
      assertDescribed("DebriefLead", last.at("/score/lead"));
      assertThat(
              first.send("GET", "/api/sandboxes/" + id + "/drill/report", "", SERVER_TOKEN).body())
          .contains(
              "Next drill: "
                  + asTrainer(first, "/api/course/trainees/Zo%C3%AB%20K").get("next").asText());
    }

    try (RunningServer second = open(directory, journal + "limits.sandboxes = 1")) {
      JsonNode course = asTrainer(second, "/api/sandboxes/" + id + "/drill").get("course");
      assertThat(course.get("path").findValuesAsText("line")).startsWith("wait").endsWith("finish");
      assertThat(asTrainer(second, "/api/sandboxes/" + id).has("divergence")).isFalse();
      assertDescribed("CourseDrill", course);

      assertThat(DrillClient.start(second, request).id()).isNotEqualTo(id);
      JsonNode progress = asTrainer(second, "/api/course/trainees/Zo%C3%AB%20K");
      assertThat(progress.get("passed").asInt()).isOne();
      assertThat(progress.at("/results/0/attempts").asInt()).isOne();
      assertThat(asTrainer(second, "/api/course/readiness").at("/people/0/attempts/0/shows"))
          .hasToString("[\"quorum\"]");
      assertThat(progress.at("/results/0/best/seed")).isEqualTo(course.get("seed"));
      assertThat(asTrainer(second, "/api/course/trainees").get("trainees"))
          .containsExactly(progress);
      assertDescribed("TraineeProgress", progress);
    }
  }

  @Test
  void aTraineeReadsSentencesAndTheirOwnCommandsAlsoAfterARestart(@TempDir Path directory) {
    String restart = "ssh store-2 sudo systemctl restart ntp";
    JsonNode started;
    try (RunningServer first = open(directory, "")) {
      DrillClient drill =
          DrillClient.start(
              first, Map.of("drill", "future-timestamps", "seed", 945544567, "step", "15s"));
      started = drill.started();

      assertThat(drill.shell("wait").at("/notices/0/text").asText())
          .startsWith("ClockSkewHigh: Clock on a host is off by");
      drill.shell("sleep 44");
      drill.shell(restart);
      assertThat(drill.shell("wait").get("err").asText())
          .containsSubsequence(
              "ClockSkewHigh (page) stopped firing", "ClockSkewHigh (page) fired again")
          .contains("Support wrote: Are customers affected")
          .doesNotContain("nothing new");
    }

    try (RunningServer second = open(directory, "")) {
      DrillClient drill = new DrillClient(second, started);
      JsonNode timeline = drill.get("/timeline");

      assertThat(timeline.get("acts").findValuesAsText("text")).containsOnly(restart);
      assertThat(timeline.get("landmarks").findValuesAsText("text")).contains(restart);
      assertThat(drill.get("/log?at=" + timeline.at("/acts/0/at")).findValuesAsText("text"))
          .contains(restart)
          .noneMatch(text -> text.contains("chaos"));
    }
  }

  @Test
  void aTeamsDrillReopensWithoutItsCourse(@TempDir Path directory) {
    String settings = "http.token = " + SERVER_TOKEN;
    String id;
    try (RunningServer first = new RunningServer(directory, settings, ExampleCourse.read())) {
      DrillClient drill = DrillClient.start(first, Map.of("trainee", "ada", "step", "15s"));
      id = drill.id();
      assertThat(drill.shell("wait").at("/notices/0/text").asText()).startsWith("OrdersFailing");
      assertThat(drill.get("/runbooks").at("/runbooks/0/calledFor").asBoolean()).isTrue();
      drill.shell(ExampleCourse.read().drills().get(0).responder());
      assertThat(drill.shell("finish").at("/score/medal").asText()).isEqualTo("gold");

      JsonNode progress = asTrainer(first, "/api/course/trainees/ada");
      assertThat(progress.at("/results/0/best/course").asText()).isEqualTo("bookstore");
      assertThat(progress.at("/results/0/best/cause").asText()).isIn("stock", "pricing");
      assertDescribed("TraineeProgress", progress);
    }

    try (RunningServer second = open(directory, "")) {
      String sandbox = "/api/sandboxes/" + id;
      assertThat(asTrainer(second, sandbox + "/drill").at("/course/title").asText())
          .isEqualTo("Orders fail");
      assertThat(asTrainer(second, sandbox + "/drill/reference").toString())
          .contains("claim bad-release");
      assertThat(asTrainer(second, sandbox + "/runbooks/order-errors").get("markdown").asText())
          .startsWith("# Orders");
      assertThat(asTrainer(second, sandbox + "/grafana-dashboards/bookstore").get("panels"))
          .hasSize(1);
      assertThat(asTrainer(second, "/api/course/trainees").get("trainees")).isEmpty();
    }
  }

  @Test
  void aHostedDrillGetsTheFilesOfItsCourse() {
    String drill = ExampleCourse.ORIGINAL.resolve("orders-fail.yaml").toString();

    String started =
        Terminal.real()
            .type("drill", drill, "--server", server.uri("").toString(), "--token", SERVER_TOKEN)
            .out();

    String sandbox = "/api/sandboxes/" + started.split(" ", -1)[1];
    assertThat(asTrainer(server, sandbox + "/runbooks").at("/runbooks/0/alerts"))
        .hasToString("[\"OrdersFailing\"]");
    assertThat(
            asTrainer(server, sandbox + "/grafana-dashboards").at("/dashboards/0/title").asText())
        .isEqualTo("Bookstore");
    server.send("DELETE", sandbox, "", SERVER_TOKEN);
  }

  @Test
  void aDrillCanBeForkedPastTheDurationOfItsScenario() {
    DrillClient drill = DrillClient.start(server, Map.of("drill", DRILL.name(), "step", "1s"));
    drill.shell("sleep 240");
    Map<String, ?> request =
        Map.of("at", "200s", "with", List.of(Map.of("command", "chaos writes freeze")));

    JsonNode fork =
        RunningServer.json(
            server.send(
                "POST",
                "/api/sandboxes/" + drill.id() + "/forks",
                JsonText.of(request),
                SERVER_TOKEN));

    assertThat(fork.has("comparison")).as(fork.toString()).isTrue();
    String branch = "/api/sandboxes/" + fork.get("id").asText();
    Poll.until(() -> asTrainer(server, branch).path("virtualSeconds").asInt() == 200);
    assertThat(asTrainer(server, branch).has("divergence")).isFalse();
    assertThat(asTrainer(server, branch).get("state").asText()).isEqualTo("paused");
  }

  @Test
  void everyCommandOfASteppedDrillCostsVirtualTime() {
    DrillClient drill = DrillClient.start(server, Map.of("drill", DRILL.name(), "step", "2s"));

    assertThat(drill.shell("alerts; alerts | head -1").get("virtualSeconds").asInt()).isEqualTo(4);
    assertThat(drill.shell("sleep 5").get("virtualSeconds").asInt()).isEqualTo(9);
    assertThat(drill.send("POST", "/drill/claim", Map.of("claim", "nothing")).get("at").asInt())
        .isEqualTo(11);
    assertThat(drill.get("").get("state").asText()).isEqualTo("paused");
  }

  @Test
  void surpriseDrillHidesItsSeedAndNameFromTheOnCallRole() {
    DrillClient drill = DrillClient.start(server, Map.of("surprise", true));
    JsonNode trainerView = asTrainer(server, "/api/sandboxes/" + drill.id());
    String name = trainerView.get("scenario").asText().replace("course/", "");
    List<String> secrets =
        List.of(
            trainerView.get("seed").asText(),
            name,
            Course.standard().find(name).orElseThrow().title());

    for (JsonNode each :
        List.of(drill.started(), drill.get(""), drill.get("/drill"), drill.shell("briefing"))) {
      assertThat(each.toString()).doesNotContain(secrets);
    }
    for (String path :
        List.of("/drill/score", "/drill/report", "/drill/reference", "/recording", "/faults")) {
      assertThat(drill.get(path).get("status").asInt()).as(path).isEqualTo(403);
    }
    assertThat(trainerView.get("state").asText()).isEqualTo("running");
    assertThat(trainerView.get("speed").asDouble()).isEqualTo(1);
    assertThat(
            asTrainer(
                    server,
                    "/api/sandboxes/" + DrillClient.start(server, Map.of("step", "1s")).id())
                .get("seed"))
        .isNotEqualTo(trainerView.get("seed"));
    server.send("DELETE", "/api/sandboxes/" + drill.id(), "", SERVER_TOKEN);
  }

  @Test
  void aTerminalGetsPartialOutputAndCanInterruptIt() {
    DrillClient drill = DrillClient.start(server, Map.of("drill", DRILL.name()));
    Map<String, ?> loop = Map.of("line", "echo a; sleep 600", "session", "t", "interactive", true);

    JsonNode partial = drill.send("POST", "/shell", loop);
    JsonNode ended =
        drill.send("POST", "/shell/continue", Map.of("session", "t", "interrupt", true));
    JsonNode open =
        drill.send(
            "POST", "/shell", Map.of("line", "echo 'a", "session", "t", "interactive", true));
    JsonNode words = drill.send("POST", "/shell/completions", Map.of("line", "brief"));

    assertThat(partial.get("running").asBoolean()).isTrue();
    assertThat(partial.get("out").asText()).isEqualTo("a\n");
    assertThat(ended.get("out").asText()).isEmpty();
    assertThat(ended.get("exitCode").asInt()).isEqualTo(130);
    assertThat(open.get("incomplete").asBoolean()).isTrue();
    assertThat(words.get("candidates")).hasToString("[\"briefing\"]");
    assertDescribed("Printed", partial);

    double paged = drill.shell("wait").at("/notices/0/at").asDouble();
    assertThat(drill.get("/notices").at("/notices/0/at").asDouble()).isEqualTo(paged).isPositive();
    double resumed = drill.get("").get("virtualSeconds").asDouble();
    Poll.until(() -> drill.get("").get("virtualSeconds").asDouble() > resumed);
    server.send("DELETE", "/api/sandboxes/" + drill.id(), "", SERVER_TOKEN);
  }

  @Test
  void invalidRequestsAreExplained() {
    Map<Map<String, ?>, String> errors =
        Map.of(
            Map.of("drill", "member-dwn"), "member-down",
            Map.of("drill", "member-down", "surprise", true), "cannot be used together",
            Map.of("trainee", "<b>"), "trainee must be",
            Map.of("step", "0s"), "between 1s and 5m");

    errors.forEach(
        (request, text) ->
            assertThat(DrillClient.start(server, request).started().get("detail").asText())
                .contains(text));
  }

  @Test
  void theDocumentedClientResolvesItsDrill() throws IOException, InterruptedException {
    Matcher client =
        Pattern.compile("```python\\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Checkout.path("docs/training/agents.md")));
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

  @Test
  void aCourseWhoseFilesExceedTheBodyLimitIsRefused() {
    Course course = ExampleCourse.read();
    CourseEndpoints.requireWithinLimit(
        course,
        new HttpSettings.Limits(
            1, 1, 100_000, 1, 1, Duration.ZERO, Duration.ZERO, 1, Duration.ZERO));

    assertThatThrownBy(
            () ->
                CourseEndpoints.requireWithinLimit(
                    course,
                    new HttpSettings.Limits(
                        1, 1, 1_000, 1, 1, Duration.ZERO, Duration.ZERO, 1, Duration.ZERO)))
        .hasMessageContainingAll("skew.limits.body", "orders-fail", "the limit is 1000");
  }
}
