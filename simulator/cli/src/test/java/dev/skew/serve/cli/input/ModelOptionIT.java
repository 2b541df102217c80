package dev.skew.serve.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelOptionIT {

  private static final String RELEASED_HASH = "60f10d27e06d35f5";
  private static final String SCENARIO =
      """
      name: refused-fault
      duration: 3s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline: [{ at: 10ms, fault: chaos node crash --nodes leader }]
      """;

  @TempDir private Path directory = Path.of("");
  private SimulationRunner runner = new Simulation();

  @BeforeEach
  void writeInputs() throws IOException {
    Files.writeString(directory.resolve("s.yaml"), SCENARIO);
    Files.writeString(directory.resolve("i.jsonl"), "{\"offset_s\": 1, \"message\": \"page\"}\n");
    Files.writeString(
        directory.resolve("r.yml"), "groups: [{name: g, rules: [{alert: A, expr: up == 0}]}]");
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', 7",
    "model: 2, '', 2",
    "model: 1, '', 1",
    "'', ' --model 1', 1",
    "model: 2, ' --model 1', 1",
    "model: 1, ' --model 2', 2"
  })
  void theFlagOverridesTheFileAndTheRecordingKeepsIt(String key, String flag, int model)
      throws IOException {
    Files.writeString(directory.resolve("s.yaml"), SCENARIO + key);

    JsonNode run =
        new ObjectMapper().readTree(skew("run @s.yaml --format json --record @r" + flag).out());
    JsonNode replay = new ObjectMapper().readTree(skew("replay @r --format json").out());

    assertThat(run.path("model").asInt()).isEqualTo(model);
    assertThat(run.path("traceHash").asText().equals(RELEASED_HASH)).isEqualTo(model == 1);
    assertThat(replay.path("model").asInt()).isEqualTo(model);
    assertThat(replay.at("/replay/equal").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run @s.yaml --seeds 1..2",
        "query up --scenario @s.yaml",
        "sql VALUES(1) --scenario @s.yaml",
        "dashboard standup --scenario @s.yaml --before 2",
        "import @i.jsonl --scenario @s.yaml",
        "tune @r.yml --scenario @s.yaml --seeds 1..2",
        "search plain-cluster --runs 1",
        "debt trust-database-timestamp"
      })
  void theSelectedModelReachesTheSimulation(String command) {
    List<Model> models = new CopyOnWriteArrayList<>();
    runner =
        (request, listener) -> {
          models.add(request.scenario().model());
          throw new IllegalStateException("the test needs only the request");
        };

    Answer result = skew(command + " --model 1");

    assertThat(models).as(result.err()).containsOnly(Model.V1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"drill @s.yaml", "fork --scenario @s.yaml --at 1ms --without crash"})
  void drillsAndForksHaveTheReleasedHashUnderModelOne(String command) {
    assertThat(skew(command + " --format json --model 1").out()).contains(RELEASED_HASH);
  }

  @ParameterizedTest
  @CsvSource({"99, unknown model 99", "0, unknown model 0", "one, expected a model number"})
  void rejectsAnUnknownModel(String model, String message) {
    Answer result = skew("check @s.yaml --model " + model);

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "query up --recording @r",
        "drill --recording @r",
        "query up --openmetrics @r",
        "import @i.jsonl"
      })
  void rejectsTheFlagWithoutAScenario(String command) {
    Answer result = skew(command + " --model 1");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains("--model applies only to a scenario");
  }

  @Test
  void printedCommandsKeepTheFlag() throws IOException {
    Files.copy(Checkout.testResource("alert-cases/outage.yaml"), directory.resolve("o.yaml"));
    assertThat(skew("tune @r.yml --scenario @o.yaml --seeds 1..2 --write @b.yml --model 1").out())
        .contains("--model 1 --seeds 3..4");

    Files.writeString(
        directory.resolve("s.yaml"),
        SCENARIO + "expect: [{ measure: elections, comparator: at-least, value: 99 }]");
    Answer sweep = skew("run @s.yaml --seeds 1..2 --model 1");
    assertThat(sweep.out()).as(sweep.err()).contains("--model 1 --seed 1");
  }

  private Answer skew(String command) {
    return new Terminal(runner)
        .type(
            Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", directory + "/"))
                .toArray(String[]::new));
  }
}
