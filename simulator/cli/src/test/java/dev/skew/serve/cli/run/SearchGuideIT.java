package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example finding in {@code docs/simulation/running.md} with the documented commands. */
@Tag("soak")
class SearchGuideIT {

  private static final String HEREDOC_START = "cat > packet-loss.yaml <<'END'\n";
  private static final String RUN = "skew run packet-loss.yaml ";

  @TempDir private Path directory = Path.of("");

  @Test
  void documentedFindingFailsUntilARuleDetectsIt() throws IOException {
    String guide = Files.readString(Checkout.path("docs/simulation/running.md"));
    int begin = guide.indexOf(HEREDOC_START) + HEREDOC_START.length();
    Path scenario = directory.resolve("packet-loss.yaml");
    Files.writeString(scenario, guide.substring(begin, guide.indexOf("END\n", begin)));
    List<String> commands = guide.lines().filter(line -> line.startsWith(RUN)).toList();

    assertThat(commands).extracting(line -> run(scenario, line)).containsExactly(1, 0);
  }

  private static int run(Path scenario, String command) {
    String arguments = command.replaceAll("^skew | +#.*", "");
    String[] words = arguments.replace("packet-loss.yaml", scenario.toString()).split(" ");

    return new Terminal(new Simulation()).type(words).exitCode();
  }
}
