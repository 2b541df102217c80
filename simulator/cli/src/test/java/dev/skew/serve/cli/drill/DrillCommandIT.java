package dev.skew.serve.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import dev.skew.training.input.ExampleCourse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillCommandIT {

  private static final String DRILL =
      """
      name: group
      duration: 90s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client }
      workloads:
        - { name: config, target: consensus, open: { rate: 10/s }, mix: { write: 100 } }
      timeline:
        - { at: 10s, fault: chaos node pause --nodes etcd-1 --duration 20s }
      """;

  @TempDir private Path directory = Path.of("");
  private String scenario = "";
  private String script = "";

  @BeforeEach
  void writeDrill() throws IOException {
    scenario = Files.writeString(directory.resolve("drill.yaml"), DRILL).toString();
    script =
        Files.writeString(directory.resolve("script"), "15s ann: claim pause etcd-1").toString();
  }

  @Test
  void reportsMedalsAndTheirReasons() {
    Answer result = execute("drill", scenario, "--script", script);

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.out())
        .contains("pause nodes (SIGSTOP), for 20s (on etcd-1)")
        .contains(
            "gold    detection   ann submitted \"claim pause etcd-1\" 5s after the fault started")
        .contains("correct    ann: claim pause etcd-1");
  }

  @Test
  void theReferenceResponderOfATeamSeesTheSameHistory() throws IOException {
    ExampleCourse course = ExampleCourse.copyTo(directory.resolve("course"));
    course.write(
        "orders-fail.sh",
        """
        if promql 'up offset 30m' | grep -q pricing; then past=known; else past=unknown; fi
        status-update "past-$past"
        kubectl rollout undo deployment/pricing
        claim bad-release pricing
        """);
    String drill = course.root().resolve("orders-fail.yaml").toString();
    String responder = "--responder=" + course.root().resolve("orders-fail.sh");

    Answer without = execute("drill", drill, responder);
    Answer with = execute("drill", drill, responder, "--history=1h");

    // Each line has a command of the player, and beside it that of the reference responder.
    assertThat(without.out()).containsPattern("past-unknown .* status-update past-unknown");
    assertThat(with.out()).containsPattern("past-known .* status-update past-known");
  }

  @Test
  void printsTheDeferredWarningsAboutHistory() throws IOException {
    String text =
        """
        name: late
        duration: 40s
        history: 1h
        topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
        workloads: [{ name: bulk-import, target: consensus, open: { rate: 1/s }, mix: { write: 1 }, start: 35s }]
        timeline: [{ at: 10s, for: 20s, fault: chaos node pause --nodes etcd-1 }]
        """;
    String late = Files.writeString(directory.resolve("late.yaml"), text).toString();

    assertThat(execute("drill", late, "--script", script).err())
        .contains("bulk-import has no history");
  }

  @Test
  void courseDrillComparesTheResponderWithTheReference() throws IOException {
    String text =
        "etcdctl version\n" + Files.readString(Checkout.path("scenarios/course/member-down.sh"));
    String responder = Files.writeString(directory.resolve("mine.sh"), text).toString();

    Answer result =
        execute(
            "drill",
            Checkout.path("scenarios/course/member-down.yaml").toString(),
            "--responder",
            responder);

    assertThat(result.out())
        .contains("What happened", "Time to resolve", "etcdctl version")
        .containsPattern("Your commands +Time +Reference responder");
    assertThat(execute("drill", scenario, "--responder", responder, "--script", script).err())
        .contains("either --script or --responder");
  }

  @Test
  void recordingScoresTheSameAsItsScenario() throws IOException {
    String recording = directory.resolve("run.recording").toString();
    execute("run", scenario, "--seed", "3", "--record", recording);

    JsonNode replayed =
        json(execute("drill", "--recording", recording, "--script", script, "--format", "json"));

    assertThat(replayed)
        .isEqualTo(
            json(
                execute("drill", scenario, "--seed", "3", "--script", script, "--format", "json")));
    assertThat(replayed.at("/faults/0/detection/medal").asText()).isEqualTo("gold");
  }

  @Test
  void thePostmortemNamesTheResponders() {
    Path file = directory.resolve("postmortem.md");

    execute("drill", scenario, "--script", script, "--postmortem", file.toString());

    assertThat(file).content().contains("| cause |", "| finding | ann | pause etcd-1");
    assertThat(execute("drill", scenario, "--postmortem", file + ".txt").err())
        .contains("--postmortem must end in .md or .json");
  }

  @Test
  void drillWithoutAResponseFails() {
    assertThat(execute("drill", scenario).exitCode()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void requiresAScenarioOrRecording() {
    Answer result = execute("drill");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains("either SCENARIO or --recording FILE");
  }

  private static JsonNode json(Answer result) throws IOException {
    return new ObjectMapper().readTree(result.out());
  }

  private static Answer execute(String... arguments) {
    return new Terminal(new Simulation()).type(arguments);
  }
}
