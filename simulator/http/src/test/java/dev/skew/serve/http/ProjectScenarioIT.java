package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.scenario.ProjectScenario;
import dev.skew.training.course.Course;
import dev.skew.training.course.DrillFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectScenarioIT {
  private static final String SCENARIO =
      "name: own\nduration: 1m\ntopology: { nodes: [{ role: etcd }, { role: client }] }\n";
  private static final String RULES =
      "groups: [{ name: own, rules: [{ alert: OwnAlert, expr: up == 0 }] }]";
  private static final DrillFiles FILES =
      new DrillFiles(
          List.of(new SourceText("rules.yml", RULES)),
          "route: { receiver: own-team }\nreceivers: [{ name: own-team }]\n",
          "scrape_interval: 17s\n",
          List.of(),
          List.of());

  @Test
  void aSandboxOfTheProjectGetsTheFilesThatItsRequestLacks(@TempDir Path directory) {
    ProjectScenario project = new ProjectScenario("project/own", SCENARIO, FILES);
    try (RunningServer server = new RunningServer(directory, "", Course.standard(), project)) {
      JsonNode first = server.get("/api/scenarios").at("/scenarios/0");
      assertThat(first.get("name").asText()).isEqualTo("project/own");
      assertThat(first.get("kind").asText()).isEqualTo("project");

      assertThat(recording(server, "project/own", "")).contains("OwnAlert", "own-team", "17s");
      assertThat(recording(server, "project/own", ", \"rules\": \"truth-health\""))
          .contains("own-team")
          .doesNotContain("OwnAlert");
      assertThat(recording(server, "plain-cluster", "")).doesNotContain("OwnAlert", "own-team");
    }
  }

  private static String recording(RunningServer server, String scenario, String fields) {
    String id = server.sandboxAt(scenario, 1, fields).get("id").asText();
    return server.send("GET", "/api/sandboxes/" + id + "/recording", "", "").body();
  }
}
