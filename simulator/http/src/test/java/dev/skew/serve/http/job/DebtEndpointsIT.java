package dev.skew.serve.http.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.http.RunningServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DebtEndpointsIT {

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode submit(Map<String, ?> request) {
    return server.post("/api/debts", new ObjectMapper().valueToTree(request).toString());
  }

  @Test
  void theBuiltInDecisionsAreListed() {
    assertThat(server.get("/api/debts").get("decisions").findValuesAsText("name"))
        .contains("trust-database-timestamp");
  }

  @Test
  void canceledJobReturnsItsPartialResult() {
    String debt =
        "/api/debts/"
            + submit(Map.of("decision", "carts-last-write-wins", "lastSeed", 1000))
                .get("id")
                .asText();

    assertThat(server.send("DELETE", debt, "", "").statusCode()).isEqualTo(200);
    JsonNode status = server.awaitJob(debt);

    assertThat(status.get("runs").asInt()).isEqualTo(2000);
    assertThat(status.get("done").asInt()).isLessThan(2000);
  }

  @Test
  void invalidRequestsAreExplained() {
    assertThat(submit(Map.of("decision", "carts-last-write-win")).get("detail").asText())
        .isEqualTo("unknown decision 'carts-last-write-win'; did you mean carts-last-write-wins?");
    assertThat(submit(Map.of()).get("detail").asText()).startsWith("decision is required");
    assertThat(submit(Map.of("decision", "a:\n- b")).get("problems").toString())
        .contains("missing key scenario");
    assertThat(
            submit(Map.of("decision", "carts-last-write-wins", "scenario", "truth-crisis"))
                .get("problems")
                .toString())
        .contains("is changed by the decision but not set in the scenario");
    assertThat(
            submit(Map.of("decision", "carts-last-write-wins", "lastSeed", 1))
                .get("detail")
                .asText())
        .contains("expected 2 to ");
  }
}
