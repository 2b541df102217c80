package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.training.input.ExampleCourse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code skew score} and {@code /api/scores} give the same scoreboard. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScoreParityIT {
  private static final String SCRIPT =
      """
      claim bad-release prizing
      claim bad-release pricing
      kubectl rollout undo deployment/pricing
      """;

  private final Path directory;
  private final RunningServer server;

  ScoreParityIT(@TempDir Path directory) {
    this.directory = directory;
    this.server = new RunningServer(directory, "", ExampleCourse.read());
  }

  @AfterAll
  void stopServer() {
    server.close();
  }

  @Test
  void aScriptGetsTheSameScoreboard() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.sh"), SCRIPT);

    JsonNode job =
        server.awaitJob(start(Map.of("responder", SCRIPT, "name", file.toString(), "lastSeed", 1)));

    assertThat(job.get("result")).isEqualTo(score("--responder=" + file, "1..1"));
  }

  @Test
  void theReferenceResponderGetsTheSameScoreboard() {
    JsonNode job = server.awaitJob(start(Map.of("reference", true, "firstSeed", 2, "lastSeed", 3)));

    assertThat(job.get("result")).isEqualTo(score("--reference", "2..3"));
    assertThat(job.get("plays").asInt()).isEqualTo(2);
    assertThat(job.get("done").asInt()).isEqualTo(2);
  }

  @Test
  void aCanceledJobHasNoScoreboard() {
    String path = start(Map.of("noResponse", true, "lastSeed", 1_000, "jobs", 1));

    server.send("DELETE", path, "", "");

    JsonNode job = server.awaitJob(path);
    assertThat(job.get("problem").asText()).isEqualTo("the job was canceled");
    assertThat(job.get("result").isNull()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                             | specify one of
          {"reference": true, "responder": "true"}       | specify one of
          {"reference": true, "name": "mine"}            | name labels a script
          {"responder": "if true; then"}                 | responder:
          {"reference": true, "drills": ["order-fail"]}  | did you mean orders-fail
          {"reference": true, "drills": [null]}          | drills
          {"reference": true, "firstSeed": 4}            | lastSeed
          {"reference": true, "lastSeed": 0}             | lastSeed must be at least 1
          {"reference": true, "lastSeed": 1001}          | expected 1 to 1000 seeds
          {"reference": true, "course": "other"}         | course
          """)
  void badInputIsRefusedBeforeAJobStarts(String body, String message) {
    HttpResponse<String> response = server.send("POST", "/api/scores", body, "");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(message);
  }

  private String start(Map<String, Object> body) {
    return "/api/scores/" + server.post("/api/scores", JsonText.of(body)).get("id").asText();
  }

  private static JsonNode score(String responder, String seeds) {
    Terminal.Answer answer =
        Terminal.real()
            .type(
                "score",
                responder,
                "--course=" + ExampleCourse.ORIGINAL,
                "--seeds=" + seeds,
                "--format=json");
    assertThat(answer.exitCode()).as(answer.err() + answer.out()).isZero();
    return JsonText.parse(answer.out());
  }
}
