package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example finding in {@code docs/simulation/running.md} with the documented commands. */
@Tag("soak")
class SearchGuideIT {

  private static final List<String> FILES = List.of("packet-loss.yaml", "loss.yml");
  private static final String RUN = "skew run packet-loss.yaml ";

  @TempDir private Path directory = Path.of("");

  @Test
  void documentedFindingFailsUntilARuleDetectsIt() throws IOException {
    String guide = Files.readString(Checkout.path("docs/simulation/running.md"));
    for (String file : FILES) {
      String start = "cat > %s <<'END'\n".formatted(file);
      int begin = guide.indexOf(start) + start.length();
      Files.writeString(
          directory.resolve(file), guide.substring(begin, guide.indexOf("END\n", begin)));
    }
    List<String> commands = guide.lines().filter(line -> line.startsWith(RUN)).toList();

    assertThat(commands).extracting(line -> run(line)).containsExactly(1, 0);
  }

  private int run(String command) {
    String arguments = command.replaceAll("^skew | +#.*", "");
    String[] words =
        Stream.of(arguments.split(" ", -1))
            .map(word -> FILES.contains(word) ? directory.resolve(word).toString() : word)
            .toArray(String[]::new);

    return new Terminal(new Simulation()).type(words).exitCode();
  }
}
