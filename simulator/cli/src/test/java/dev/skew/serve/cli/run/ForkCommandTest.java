package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.FakeRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForkCommandTest {

  private Path scenario = Path.of("");

  @BeforeEach
  void writeScenario(@TempDir Path directory) throws IOException {
    scenario = FakeRunner.scenarioIn(directory);
  }

  @Test
  void comparesTheBranchWithTheBaseline() {
    Answer result = fork("--with", "2500ms chaos node crash --nodes etcd-1");

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.out())
        .contains("0:02.500  with     chaos node crash --nodes etcd-1")
        .contains("             -     0:02.500  etcd-1 is down")
        .contains("baseline   nothing checked\nbranch     nothing checked")
        .containsSubsequence("What to do", "This is one seed", "etcd-1 is down");
  }

  @Test
  void printsTheComparisonAsJson() throws IOException {
    Answer result = fork("--with", "chaos node crash --nodes etcd-1", "--format", "json");
    JsonNode json = new ObjectMapper().readTree(result.out());

    assertThat(json.at("/fork/with/0/at").asDouble()).isEqualTo(2);
    assertThat(json.at("/common/at").asDouble()).isEqualTo(2);
    assertThat(json.at("/divergence/forked/kind").asText()).isEqualTo("fault-injected");
    assertThat(json.at("/base/traceHash")).isNotEqualTo(json.at("/forked/traceHash"));
  }

  @Test
  void invalidCommandIsRejectedBeforeTheRun() {
    Answer result = fork("--with", "chaos node crush");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains("did you mean crash?");
    assertThat(result.out()).isEmpty();
  }

  @Test
  void aMisspelledNodeIsRejectedBeforeTheRun() {
    Answer result = fork("--with", "chaos node crash --nodes etdc-1");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains("did you mean etcd-1?");
    assertThat(result.out()).isEmpty();
  }

  @Test
  void aCommandThatIsRefusedDuringTheRunIsNamedWithTheVerdicts() {
    Answer result =
        fork("--with", "chaos network heal", "--with", "2500ms chaos end --id command-0");

    assertThat(result.out())
        .containsSubsequence(
            "refused    in the branch at 0:02.500: chaos end --id command-0", "What to do");
  }

  @Test
  void aStepThatHappensInOnlyOneRunIsCompared() throws IOException {
    Files.writeString(
        scenario,
        """
        name: story
        duration: 30s
        topology: { nodes: [{ role: etcd, count: 3 }] }
        timeline:
          - { id: cut, at: 5s, command: chaos node crash --nodes etcd-0 }
          - { id: seen, after: cut, when: { metric: up == 0 }, expect: { metric: count(up), comparator: at-least, value: 3 } }
        """);

    Answer result = fork("--without", "cut");

    assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(result.out()).containsPattern("met +NOT MET +step seen");
  }

  @Test
  void aRuleThatNeitherRunTestsIsNamed() throws IOException {
    String text =
        """
        groups:
          - name: g
            interval: 1s
            rules:
              - { alert: Down, expr: up == 0 }
              - { alert: Gone, expr: 'up{job="billing"} == 0' }
        """;
    String rules = Files.writeString(scenario.resolveSibling("rules.yml"), text).toString();

    Answer result =
        new Terminal(new Simulation())
            .type(
                "fork",
                "--scenario",
                "plain-cluster",
                "--at",
                "20s",
                "--rules",
                rules,
                "--format",
                "json",
                "--with",
                "chaos node crash --nodes etcd-1");

    assertThat(result.err())
        .contains("Gone was not tested: up{job=\"billing\"} matches no series")
        .doesNotContain("Down");
    JsonNode untested = new ObjectMapper().readTree(result.out()).get("untested");
    assertThat(untested.findValuesAsText("alert")).containsExactly("Gone");
  }

  private Answer fork(String... options) {
    String[] command = {"fork", "--scenario", scenario.toString(), "--at", "2s"};
    String[] arguments = Arrays.copyOf(command, command.length + options.length);
    System.arraycopy(options, 0, arguments, command.length, options.length);
    return new Terminal(new Simulation()).type(arguments);
  }
}
