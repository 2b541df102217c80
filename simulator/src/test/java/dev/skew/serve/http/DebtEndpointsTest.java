package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DebtEndpointsTest {

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path folder) {
    server = new RunningServer(folder, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private JsonNode begin(Map<String, ?> order) {
    return server.post("/api/debts", new ObjectMapper().valueToTree(order).toString());
  }

  @Test
  void aDecisionIsPricedAsOnTheCommandLine() throws IOException {
    assertThat(server.get("/api/debts").get("decisions").findValuesAsText("name"))
        .contains("trust-database-timestamp");
    String decision = Files.readString(Path.of("../scenarios/debt/trust-database-timestamp.yml"));
    String debt =
        "/api/debts/" + begin(Map.of("decision", decision, "lastSeed", 2)).get("id").asText();

    JsonNode told = server.awaitJob(debt);

    assertThat(told.get("done").asInt()).isEqualTo(4);
    JsonNode ledger = told.get("ledger");
    assertThat(ledger.get("seeds").asInt()).isEqualTo(2);
    assertThat(ledger.at("/without/lostUpdates/high").asDouble()).isZero();
    assertThat(ledger.at("/with/lostUpdates/mean").asDouble()).isPositive();
  }

  @Test
  void whoeverCancelsGetsWhatIsDone() {
    String debt =
        "/api/debts/"
            + begin(Map.of("decision", "carts-last-write-wins", "lastSeed", 1000))
                .get("id")
                .asText();

    assertThat(server.ask("DELETE", debt, "", "").statusCode()).isEqualTo(200);
    JsonNode told = server.awaitJob(debt);

    assertThat(told.get("runs").asInt()).isEqualTo(2000);
    assertThat(told.get("done").asInt()).isLessThan(2000);
  }

  @Test
  void badOrdersAreAnsweredWithWhatWouldBeRight() {
    assertThat(begin(Map.of("decision", "carts-last-write-win")).get("detail").asText())
        .isEqualTo("unknown decision 'carts-last-write-win'; did you mean carts-last-write-wins?");
    assertThat(begin(Map.of()).get("detail").asText()).startsWith("decision is required");
    assertThat(begin(Map.of("decision", "a:\n- b")).get("problems").toString())
        .contains("missing key scenario");
    assertThat(
            begin(Map.of("decision", "carts-last-write-wins", "scenario", "truth-crisis"))
                .get("problems")
                .toString())
        .contains("is changed by the decision but not set in the scenario");
    assertThat(
            begin(Map.of("decision", "carts-last-write-wins", "lastSeed", 1))
                .get("detail")
                .asText())
        .contains("expected 2 to ");
  }
}
