package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.testkit.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ActionItemEndpointsIT {

  private static final String RECORD =
      """
      - 2024-03-05 14:30 UTC Something happens
      - 2024-03-05 14:32 UTC Something else happens
      """;

  @Test
  void itemsAreSuggestedComparedAndReported(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "limits.nodes = 100")) {
      var files = Map.of("timelines", List.of(Map.of("name", "a.md", "text", RECORD)));
      String incident =
          "/api/incidents/" + server.post("/api/incidents", JsonText.of(files)).get("id").asText();
      var facts =
          Map.of(
              "affected",
              "shop",
              "severity",
              "50%",
              "start",
              "row-1",
              "end",
              "row-2",
              "cause",
              "release");
      server.post(incident + "/answers", JsonText.of(Map.of("answers", facts)));
      assertThat(server.get(incident + "/action-items").toString()).contains("replicas shop=4");

      var items = List.of("replicas shop=3", "replicas shop=900", "alert up < 0");
      server.post(incident + "/what-if", JsonText.of(Map.of("items", items)));
      Poll.until(() -> !server.get(incident + "/what-if").get("state").asText().equals("running"));

      JsonNode result = server.get(incident + "/what-if").get("result");
      assertThat(result.findValuesAsText("effect"))
          .containsExactly("", "no-effect", "not-tested", "not-tested");
      assertThat(result.at("/check/result").asText()).isEqualTo("matches");
      assertThat(result.at("/outcomes/0/requests/failed").asInt()).isPositive();
      assertThat(server.send("GET", incident + "/report", "", "").body())
          .contains("action items have helped", "<h3>alert up &lt; 0: ", ">agrees</td>")
          .containsPattern(">1</td><td[^>]*>2024-03-05 14:30:00</td>");

      var fromFile = List.of("rules " + directory.resolve("a.yml"));
      assertThat(
              server
                  .send("POST", incident + "/what-if", JsonText.of(Map.of("items", fromFile)), "")
                  .body())
          .as("a server opens no path")
          .contains("attach it");
      var invalid =
          Map.of(
              "items",
              List.of("rules a.yml"),
              "files",
              List.of(Map.of("name", "a.yml", "text", "groups: 5")));
      assertThat(server.send("POST", incident + "/what-if", JsonText.of(invalid), "").body())
          .contains("a.yml:1");
    }
  }

  @Test
  void aCauseIsOfferedFittedAndStored(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      String text =
          "- 2024-03-05 14:30 UTC All shop requests fail\n- 2024-03-05 14:32 UTC Recovered";
      var files = Map.of("timelines", List.of(Map.of("name", "a.md", "text", text)));
      JsonNode created = server.post("/api/incidents", JsonText.of(files));
      String incident = "/api/incidents/" + created.get("id").asText();
      assertThat(created.get("causes").findValuesAsText("name")).contains("app-pool-leak");
      assertThat(server.send("POST", incident + "/causes", "{\"cause\": \"unknown\"}", "").body())
          .contains("only a fault of the catalog");

      server.post(incident + "/causes", "{\"cause\": \"app-site-down\"}");
      Poll.until(() -> !server.get(incident + "/causes").get("state").asText().equals("running"));

      assertThat(server.get(incident + "/causes").at("/result/trials/0/result").asText())
          .isEqualTo("matches");
      assertThat(server.get(incident).get("replay").asText()).isEqualTo("cause");
      assertThat(server.get(incident + "/drill").get("scenario").asText()).contains("node crash");
    }
  }
}
