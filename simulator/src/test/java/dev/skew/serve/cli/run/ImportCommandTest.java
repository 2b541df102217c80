package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.FakeWorld;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {

  @TempDir private Path folder = Path.of("");

  private String scenario = "";

  @BeforeEach
  void writeAScenario() throws IOException {
    scenario = file("minute.yaml", FakeWorld.SCENARIO.replace("duration: 3s", "duration: 1m"));
  }

  @Test
  void doesTheFaultsAndComparesTheFigures() throws IOException {
    String timeline =
        file(
            "incident.jsonl",
            """
            {"offset_s": -5, "message": "a quiet evening"}
            {"offset_s": 0, "fault": "chaos node crash --nodes etcd-1"}
            {"offset_s": 40, "metric": "sum(up{job=\\"etcd\\"})", "value": 3}
            {"offset_s": 41, "metric": "no_such_metric", "value": 3}
            """);

    Answer answer = skew("import", timeline, "--scenario", scenario, "--begins", "10s");

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.MET);
    assertThat(answer.out())
        .contains("0:05.000  a quiet evening")
        .containsPattern("0:50.000  sum\\(up\\{job=\"etcd\"}\\) is 3 +2 +-1\n")
        .containsPattern("0:51.000  no_such_metric is 3 +no such series\n");
  }

  @Test
  void hasADrillAgainFromItsTimeline() throws IOException {
    String script = file("script", "20s ssh etcd-2 sudo systemctl restart etcd\n");
    String timeline = folder.resolve("drill.jsonl").toString();

    JsonNode drill =
        json(skew("drill", scenario, "--script", script, "--report", timeline, "--format", "json"));
    JsonNode again = json(skew("import", timeline, "--scenario", scenario, "--format", "json"));

    assertThat(again.path("traceHash").asText())
        .isNotEmpty()
        .isEqualTo(drill.path("traceHash").asText());
  }

  @Test
  void asksWhichIncidentIsMeant() throws IOException {
    String timeline =
        file(
            "two.csv",
            """
            incident,datetime,message
            monday,2021-11-01T08:00:00Z,slow
            friday,2021-11-05T17:00:00Z,down
            """);

    assertThat(skew("import", timeline).out()).contains("monday, 1 row", "friday, 1 row");
    assertThat(skew("import", timeline, "--scenario", scenario).err())
        .contains("select one with --incident: monday, friday");
    assertThat(skew("import", timeline, "--incident", "fryday").err())
        .contains("did you mean friday?");
  }

  @Test
  void refusesAFaultOutsideTheRun() throws IOException {
    String timeline = file("late.csv", "offset_s,fault\n90,chaos network heal\n");

    Answer answer = skew("import", timeline, "--scenario", scenario);

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("late.csv:2:1: fault: falls at 90 s, outside the run");
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static JsonNode json(Answer answer) throws IOException {
    return new ObjectMapper().readTree(answer.out());
  }

  private static Answer skew(String... arguments) {
    return new Terminal(new Simulation()).type(arguments);
  }
}
