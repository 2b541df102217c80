package dev.skew.serve.http.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TuningReviewIT {

  private static final String RULES =
      """
      groups:
      - name: queue
        interval: 1m
        rules:
        - {alert: Long, expr: queue_length > 100, labels: {severity: critical}}
      """;

  /** Two days with a peak in each hour. */
  private static final String SAMPLES =
      IntStream.range(0, 2880)
          .mapToObj(
              minute ->
                  "queue_length %d %d\n"
                      .formatted(minute % 60 / 3 == 10 ? 130 : 20, 1_717_372_800 + 60 * minute))
          .collect(Collectors.joining("", "", "# EOF\n"));

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void theEntriesOfAQuestionAnswerItAndAreStoredWithTheJob() {
    JsonNode asked = tune("").at("/result/history");
    JsonNode question = asked.at("/questions/0");

    assertThat(question.get("alert").asText()).isEqualTo("Long");
    assertThat(question.get("episodeCount").asInt()).isEqualTo(48);
    assertThat(question.get("episodes")).hasSize(20);
    assertThat(question.at("/example/threshold").asDouble()).isEqualTo(100);

    String file = asked.get("episodesFileStart").asText() + question.at("/entries/noise").asText();
    JsonNode answered = tune(file);

    assertThat(answered.at("/result/history/questions")).isEmpty();
    assertThat(answered.at("/result/rules/0/history/episodeCounts/noise").asInt()).isEqualTo(48);
    assertThat(answered.at("/order/episodes").asText()).isEqualTo(file);
  }

  @Test
  void aRuleIsEditedOnlyIfTheGuessesAreAccepted() {
    Map<String, ?> history =
        Map.of(
            "upload",
            Map.of("name", "queue.om", "text", SAMPLES),
            "exclude",
            List.of("2024-06-03T10:00Z..2024-06-03T10:05Z"));
    Map<String, Object> body =
        new TreeMap<>(Map.of("rules", RULES, "history", history, "pageBudget", "2/week"));

    JsonNode asked = await(JsonText.of(body));
    body.put("acceptGuesses", true);
    JsonNode accepted = await(JsonText.of(body));

    assertThat(asked.at("/result/history/questions/0/guess").asText()).isEqualTo("noise");
    assertThat(asked.at("/result/rules/0").has("advice")).isFalse();
    assertThat(accepted.at("/result/history/questions")).isEmpty();
    assertThat(accepted.at("/result/rules/0").has("advice")).isTrue();
  }

  @Test
  void aFileNameIsOnlyAnInvalidText() {
    HttpResponse<String> response = post(body("skew-episodes.yaml"));

    assertThat(response.statusCode()).isBetween(400, 422);
    assertThat(response.body()).contains("episodes:1:1: expected a map");
  }

  @Test
  void answersNeedAHistory() {
    HttpResponse<String> response =
        post(JsonText.of(Map.of("rules", RULES, "episodes", "version: 1")));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("add history");
  }

  private HttpResponse<String> post(String body) {
    return server.send("POST", "/api/tunings", body, "");
  }

  private JsonNode tune(String episodes) {
    return await(body(episodes));
  }

  private JsonNode await(String body) {
    return server.awaitJob("/api/tunings/" + server.post("/api/tunings", body).get("id").asText());
  }

  private static String body(String episodes) {
    Map<String, ?> history = Map.of("upload", Map.of("name", "queue.om", "text", SAMPLES));
    return JsonText.of(Map.of("rules", RULES, "history", history, "episodes", episodes));
  }
}
