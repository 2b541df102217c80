package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.training.course.Responder;
import dev.skew.training.input.ExampleCourse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The same drill, seed and commands give the same report through every interface. */
@Isolated("skew mcp replaces the standard output of the JVM")
class DrillParityIT {
  private static final String COURSE = ExampleCourse.ORIGINAL.toString();
  private static final String DRILL = ExampleCourse.ORIGINAL.resolve("orders-fail.yaml").toString();
  private static final long STEP_SECONDS = Responder.HUMAN_PACE.toSeconds();

  private static final List<String> COMMANDS =
      List.of("hint", "claim bad-release pricing", "kubectl rollout undo deployment/pricing");

  private static final String HANDSHAKE =
      """
      {"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}
      {"jsonrpc":"2.0","method":"notifications/initialized"}
      """;

  private final Path directory;

  DrillParityIT(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void mcpTheCommandLineAndHttpGiveTheSameReport() throws IOException {
    JsonNode overMcp = playOverMcp();
    assertThat(overMcp.get("resolved").asBoolean()).as(overMcp.toString()).isTrue();
    // An agent starts at the page. The other plays enter their commands at the same times.
    long firstSecond = overMcp.at("/hints/0/at").asLong();
    Path localReview = directory.resolve("local.json");
    Path serverReview = directory.resolve("server.json");
    Path localTimeline = directory.resolve("local.jsonl");
    Path serverTimeline = directory.resolve("server.jsonl");

    assertThat(playScript(firstSecond, localReview)).isEqualTo(overMcp);
    playScript(firstSecond, localTimeline);
    assertThat(playResponder()).isEqualTo(overMcp);
    try (RunningServer server = new RunningServer(directory, "", ExampleCourse.read())) {
      JsonNode created = playOverHttp(server, firstSecond);

      assertThat(server.get(pathOf(created) + "/drill/score")).isEqualTo(overMcp);
      assertThat(download(server, created, serverReview)).isEqualTo(overMcp);
      download(server, created, serverTimeline);
    }
    assertThat(withoutPath(serverReview)).isEqualTo(withoutPath(localReview));
    assertThat(serverTimeline).isNotEmptyFile().hasSameTextualContentAs(localTimeline);
  }

  private JsonNode playOverMcp() throws IOException {
    Path results = directory.resolve("results.json");
    StringBuilder input = new StringBuilder(HANDSHAKE + toolCall("start_drill", Map.of()));
    COMMANDS.forEach(line -> input.append(toolCall("run_command", Map.of("command", line))));
    input.append(toolCall("finish", Map.of()));

    Terminal.Answer answer =
        Terminal.real()
            .piped(input.toString())
            .type("mcp", "--course", COURSE, "--seeds=1..1", "--results=" + results);

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return JsonText.parse(Files.readString(results)).at("/plays/0/score");
  }

  private static String toolCall(String tool, Map<String, String> arguments) {
    Map<String, Object> call = Map.of("name", tool, "arguments", arguments);
    return JsonText.of(
            Map.of(
                "jsonrpc", "2.0", "id", tool + arguments, "method", "tools/call", "params", call))
        + "\n";
  }

  private JsonNode playScript(long firstSecond, Path review) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < COMMANDS.size(); i++) {
      lines.add((firstSecond + i * STEP_SECONDS) + "s agent: " + COMMANDS.get(i));
    }
    Path script = Files.write(directory.resolve("timed.drill"), lines);
    return JsonText.parse(
        skew(
            "drill",
            DRILL,
            "--seed=1",
            "--script=" + script,
            "--report=" + review,
            "--format=json"));
  }

  /** A responder script cannot choose its name, so this replaces it with that of an agent. */
  private JsonNode playResponder() throws IOException {
    Path script = Files.write(directory.resolve("mine.sh"), COMMANDS);
    String board =
        skew("score", "--course", COURSE, "--seeds=1..1", "--responder=" + script, "--format=json");
    return JsonText.parse(board.replace("\"responder", "\"agent")).at("/plays/0/score");
  }

  private static JsonNode playOverHttp(RunningServer server, long firstSecond) {
    JsonNode created =
        server.post(
            "/api/course/attempts",
            JsonText.of(Map.of("drill", "orders-fail", "seed", 1, "step", STEP_SECONDS + "s")));
    List<String> lines = new ArrayList<>(List.of("sleep " + (firstSecond - STEP_SECONDS)));
    lines.addAll(COMMANDS);
    lines.add("finish");
    for (String line : lines) {
      JsonNode reply =
          server.post(
              pathOf(created) + "/shell", JsonText.of(Map.of("who", "agent", "line", line)));
      assertThat(reply.path("exitCode").asInt(-1)).as(reply.toString()).isZero();
    }
    return created;
  }

  private static String pathOf(JsonNode created) {
    return "/api/sandboxes/" + created.get("id").asText();
  }

  /** Writes the debrief of a sandbox to a file, and returns its score. */
  private static JsonNode download(RunningServer server, JsonNode created, Path review) {
    return JsonText.parse(
        skew(
            "drill",
            "--server=" + server.uri("/"),
            "--sandbox=" + created.get("id").asText(),
            "--token=" + created.get("token").asText(),
            "--report=" + review,
            "--format=json"));
  }

  /**
   * The lines typed over HTTP include those that advance the clock, which a script does not need.
   */
  private static JsonNode withoutPath(Path review) throws IOException {
    ObjectNode json = (ObjectNode) JsonText.parse(Files.readString(review));
    assertThat(json.remove("path").findValuesAsText("command")).containsSequence(COMMANDS);
    return json;
  }

  private static String skew(String... arguments) {
    Terminal.Answer answer = Terminal.real().type(arguments);
    assertThat(answer.exitCode()).as(answer.err() + answer.out()).isZero();
    return answer.out();
  }
}
