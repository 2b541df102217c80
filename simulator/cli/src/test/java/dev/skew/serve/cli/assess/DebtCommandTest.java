package dev.skew.serve.cli.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DebtCommandTest {

  private static final String BUILT_IN =
      Checkout.path("scenarios/debt/trust-database-timestamp.yml").toString();

  @Test
  @Tag("soak")
  void builtInDecisionsAndTheirCopiesFindTheScenario(@TempDir Path directory) throws IOException {
    Path copy = Files.copy(Path.of(BUILT_IN), directory.resolve("copy.yml"));

    Answer builtIn = debt("trust-database-timestamp", "--seeds", "1..2");
    Answer copied = debt(copy.toString(), "--seeds", "1..2");

    assertThat(copied.out()).contains("The decision costs").isEqualTo(builtIn.out());
  }

  @Test
  void oneSeedHasNoInterval() {
    Answer answer = debt(BUILT_IN, "--seeds", "1..1");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("at least two seeds");
  }

  @Test
  void runsThatWereStoppedAreNotPriced() {
    SimulationRunner stopped =
        (request, listener) ->
            new Simulation()
                .run(
                    new RunRequest(
                        request.scenario(),
                        request.seed(),
                        request.commands(),
                        OptionalLong.of(1_000_000_000)),
                    listener);

    Answer answer = new Terminal(stopped).type("debt", BUILT_IN);

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err())
        .startsWith("without the decision, seed 1 stopped on an invariant violation at 0:01.000");
  }

  @Test
  void scenarioErrorsAreAttributedToTheDecision(@TempDir Path directory) throws IOException {
    Path decision = directory.resolve("guess.yml");
    Path scenario = Checkout.path("scenarios/debt/orders.yaml").toAbsolutePath();
    String text = Files.readString(Path.of(BUILT_IN));
    Files.writeString(
        decision,
        text.replace("orders.yaml", scenario.toString()).replace("db-timestamp", "guesswork"));

    Answer answer = debt(decision.toString());

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("with the decision:").contains("got guesswork");
  }

  @Test
  void decisionsCanBeChecked() {
    Answer answer = new Terminal(new Simulation()).type("check", BUILT_IN);

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.MET);
  }

  private static Answer debt(String... arguments) {
    String[] line = new String[arguments.length + 1];
    line[0] = "debt";
    System.arraycopy(arguments, 0, line, 1, arguments.length);
    return new Terminal(new Simulation()).type(line);
  }
}
