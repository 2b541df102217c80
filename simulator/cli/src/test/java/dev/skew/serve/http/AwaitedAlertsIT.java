package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step that waits for one of the team's alerts makes the rules an input of the run. */
class AwaitedAlertsIT {

  private static final String SCENARIO =
      """
      name: cut-off
      duration: 90s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - { id: cut, at: 10s, command: chaos network partition --nodes leader }
        - { id: page, after: cut, when: { alert: Leaderless } }
        - { id: repair, after: page, delay: 20s, command: chaos end --id cut }
      """;

  private static final String RULES =
      "groups: [{ name: team, interval: 5s, rules: [{ alert: Leaderless, expr: etcd_server_has_leader == 0 }] }]";

  private final Terminal terminal = Terminal.real();
  private Path directory = Path.of("");
  private String recording = "";
  private String hash = "";

  @BeforeEach
  void runWithTheRules(@TempDir Path temporary) throws IOException {
    directory = temporary;
    recording = directory.resolve("run.recording").toString();
    String scenario = Files.writeString(directory.resolve("cut-off.yaml"), SCENARIO).toString();
    String rules = Files.writeString(directory.resolve("rules.yml"), RULES).toString();

    Answer run =
        terminal.type(
            "run",
            scenario,
            "--seed",
            "1",
            "--rules",
            rules,
            "--record",
            recording,
            "--format",
            "json");

    assertThat(run.exitCode()).as(run.err()).isZero();
    JsonNode report = RunningServer.json(run.out());
    assertThat(report.path("steps").findValuesAsText("status"))
        .containsExactly("scripted", "emerged", "scripted");
    hash = report.path("traceHash").asText();
  }

  @Test
  void aRecordingReplaysWithItsOwnRulesWhicheverRulesWatchIt() throws IOException {
    Path others = Files.writeString(directory.resolve("others.yml"), RULES.replace("== 0", "== 7"));

    assertThat(terminal.type("replay", recording).out())
        .contains("replay matches the recording", hash);
    assertThat(terminal.type("replay", recording, "--rules", others.toString()).out())
        .contains("replay matches the recording", hash);
  }

  @Test
  void aSandboxGivesTheSameHashAcrossARestartWhileAStepWaits() {
    String sandbox;
    String trainer;
    try (RunningServer server = new RunningServer(directory, "")) {
      String body =
          JsonText.object(
              json ->
                  json.put("scenario", SCENARIO)
                      .put("rules", RULES)
                      .put("seed", 1)
                      .put("speed", 0));
      JsonNode created = server.post("/api/sandboxes", body);
      sandbox = "/api/sandboxes/" + created.get("id").asText();
      trainer = created.get("tokens").get("trainer").asText();
      server.runTo(sandbox, 30, trainer);
    }

    try (RunningServer server = new RunningServer(directory, "")) {
      server.runToEnd(sandbox, trainer);

      JsonNode report = RunningServer.json(server.send("GET", sandbox + "/report", "", trainer));
      assertThat(report.path("traceHash").asText()).isEqualTo(hash);
      assertThat(report.path("steps")).hasSize(3);
    }
  }
}
