package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every verdict on a scenario names its assumptions. */
class AssumptionsIT {

  private static final String ASSUMPTION = "The load of 1/s is a <guess>.";

  private static final String SCENARIO =
      """
      name: guessed
      assumptions: ["%s"]
      duration: 40s
      topology: { nodes: [{ role: mysql, count: 2 }, { role: client }] }
      workloads: [{ name: app, target: replicas, open: { rate: 1/s }, mix: { write: 1 } }]
      timeline: [{ id: outage, at: 10s, for: 20s, fault: chaos node crash --nodes mysql-0 }]
      """
          .formatted(ASSUMPTION);

  private Path directory = Path.of("");

  @BeforeEach
  void writeFiles(@TempDir Path temporary) throws IOException {
    directory = temporary;
    Files.writeString(directory.resolve("guessed.yaml"), SCENARIO);
    Files.writeString(directory.resolve("empty.txt"), "");
    Files.writeString(directory.resolve("notes.md"), "- 2024-06-04 09:00 UTC A report finishes\n");
    Files.writeString(
        directory.resolve("rules.yml"),
        "groups: [{ name: a, rules: [{ alert: Down, expr: up == 0 }] }]\n");
  }

  private Answer type(Terminal terminal, String line) {
    return terminal
        .type(
            Stream.of(line.split(" ", -1))
                .map(
                    word ->
                        word.startsWith("@")
                            ? directory.resolve(word.substring(1)).toString()
                            : word)
                .toArray(String[]::new))
        .unwrapped();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run @guessed.yaml --alerts --rules @rules.yml",
        "run @guessed.yaml --seeds 1..2",
        "fork --scenario @guessed.yaml --at 5s --without outage",
        "drill @guessed.yaml --script @empty.txt",
        "tune @rules.yml --scenario @guessed.yaml --seeds 1..2",
        "import @notes.md --scenario @guessed.yaml"
      })
  void textAndJsonNameThem(String line) {
    Terminal terminal = new Terminal(new Simulation());

    Answer text = type(terminal, line);
    assertThat(text.out()).as(text.err()).contains("Unconfirmed assumptions", ASSUMPTION);
    assertThat(type(terminal, line + " --format json").out())
        .containsPattern("\"assumptions\": ?\\[\\s*\"The load");
  }

  @Test
  void importChecksTheReplayAgainstTheGivenFacts() throws IOException {
    Files.writeString(directory.resolve("notes.md"), "- 2024-06-04 09:00 UTC It begins\n");
    String line =
        "import @notes.md --scenario @guessed.yaml --begins 5s --affected orders --severity 100% --impact-start row-1 --impact-end 30s";
    Terminal terminal = new Terminal(new Simulation());

    assertThat(type(terminal, line).out())
        .contains("Replay check: matches")
        .containsPattern("start +0:05 +0:1");
    assertThat(
            type(terminal, line.replace("100%", "70%").replace("30s", "5m") + " --format json")
                .out())
        .contains("\"check\":{\"result\":\"differs\"");
  }

  @Test
  void summaryAndReportNameThem() {
    Terminal terminal = new Terminal(new Simulation()).interactive();

    assertThat(type(terminal, "run @guessed.yaml --report @run.html").out())
        .contains("  - " + ASSUMPTION);
    assertThat(directory.resolve("run.html"))
        .content()
        .contains("<li>The load of 1/s is a &lt;guess");
  }

  @Test
  void otherFaultsKeepOnlyThoseThatMustStillApply() throws BadFileException, ScenarioException {
    assertThat(inherited(SCENARIO)).singleElement().asString().contains("the scenario guessed");
    assertThat(inherited(SCENARIO.replaceFirst("timeline: .*", ""))).containsExactly(ASSUMPTION);
  }

  private static List<String> inherited(String text) throws BadFileException, ScenarioException {
    ScenarioSections sections = new ScenarioSections("a", text, ScenarioReader.read("a", text));
    return ScenarioReader.read("b", sections.begin("b", 60).toString()).assumptions();
  }
}
