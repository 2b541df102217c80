package dev.skew.serve.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether an action item is tested does not depend on the wording of a draft. */
class ReplayKeyTest {

  private static final String RECORD =
"""
- 2024-03-05 14:30 UTC About 40% of checkout requests fail
- 2024-03-05 14:32 UTC The error rate is back to normal
""";

  @ParameterizedTest
  @CsvSource({
    "unknown, replay: symptom, 40%, a symptom replay does not simulate the cause",
    "unknown, replay: cause, 40%, no effect",
    "unknown, '', 40%, a symptom replay does not simulate the cause",
    "unknown, '', 100%, if it is the cause",
    "release, '# not a symptom replay', 50%, no effect",
    "dependency, '', 50%, no effect"
  })
  void theKeyDecidesOrElseTheFault(
      String cause, String key, String share, String result, @TempDir Path directory)
      throws IOException {
    String record = Files.writeString(directory.resolve("a.md"), RECORD).toString();
    Path file = directory.resolve("a.yaml");
    skew(record, "--cause=" + cause, "--write=" + file);
    String draft = Files.readString(file);
    assertThat(draft).contains(cause.equals("unknown") ? "\nreplay: symptom" : "\nreplay: cause");
    Files.writeString(
        file,
        draft
            .replace("symptom", "effect")
            .replace("Replay of an incident", "Our outage")
            .replaceFirst("(?m)^replay: .*", key)
            .replace("40%", share));

    String output = skew(record, "--scenario=" + file, "--what-if=replicas checkout=4");

    assertThat(output).containsIgnoringWhitespaces(result);
    if (share.equals("40%")) {
      assertThat(output).contains("matches the record");
    }
  }

  private static String skew(String record, String first, String second) {
    var answer =
        new Terminal(new Simulation()).type("import", record, "--affected=checkout", first, second);
    return answer.out() + answer.err();
  }
}
