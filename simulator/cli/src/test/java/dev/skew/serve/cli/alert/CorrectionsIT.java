package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Harmless conditions, and the corrections that they call for, on the command line. */
class CorrectionsIT {
  private static final String DISK =
      "tune rules.yml --seeds 1..2 --routine off --faults host-disk-filling";
  private static final String FREE =
      "node_filesystem_free_bytes / node_filesystem_size_bytes < 0.03";

  private final TuneFixture skew;
  private final Path directory;

  CorrectionsIT(@TempDir Path directory) {
    this.directory = directory;
    this.skew = new TuneFixture(directory);
  }

  @Test
  void aCorrectionIsWrittenAndThenDetects() throws IOException {
    skew.rules("rules.yml", "alert: Full, for: 1m, expr: " + FREE);

    assertThat(skew.run(DISK + " --write better.yml").out())
        .contains("Corrections hold on seeds 1..2", "reserved for root");
    assertThat(skew.read("better.yml"))
        .isEqualTo(skew.read("rules.yml").replace("_free_", "_avail_"));
    assertThat(skew.run(DISK.replace("rules.yml", "better.yml --against rules.yml")).out())
        .containsPattern("better +rule Full +missed +detects");
  }

  @Test
  void aCorrectionThatHistoryCannotTestIsNotRecommended() throws IOException {
    skew.rules("rules.yml", "alert: Full, for: 1m, expr: " + FREE);
    skew.write(
        "dump.om",
        series("node_filesystem_free_bytes") + series("node_filesystem_size_bytes") + "# EOF\n");

    JsonNode rule =
        skew.json(DISK + " --openmetrics " + directory.resolve("dump.om")).at("/rules/0");

    assertThat(rule.get("verdict").asText()).isEqualTo("missed");
    assertThat(rule.has("advice")).isFalse();
  }

  private static String series(String metric) {
    return IntStream.range(0, 120)
        .mapToObj(minute -> metric + " 100 " + 60 * minute + "\n")
        .collect(Collectors.joining());
  }
}
