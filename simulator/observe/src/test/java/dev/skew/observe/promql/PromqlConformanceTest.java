package dev.skew.observe.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs Prometheus's own test scripts, if available. {@code SKEW_PROMQL_SCRIPTS} names a directory
 * with one subdirectory per mode, whose names begin with v2 and v3.
 */
class PromqlConformanceTest {

  private static final String SCRIPTS_VARIABLE = "SKEW_PROMQL_SCRIPTS";

  @Test
  void versionTwoPassesTheUpstreamScripts() throws IOException {
    assertConforms("v2", Mode.V2);
  }

  @Test
  void versionThreePassesTheUpstreamScripts() throws IOException {
    assertConforms("v3", Mode.V3);
  }

  private static void assertConforms(String prefix, Mode mode) throws IOException {
    String directory = System.getenv(SCRIPTS_VARIABLE);
    assumeTrue(
        directory != null && Files.isDirectory(Path.of(directory)),
        "SKIPPED: PromQL conformance is NOT tested, since "
            + SCRIPTS_VARIABLE
            + " is not a directory");

    List<String> failures = new ArrayList<>();
    int evaluations = 0;
    for (Path file : scripts(Path.of(String.valueOf(directory)), prefix)) {
      PromqlScriptReport report = OwnScriptsTest.run(file, mode);
      failures.addAll(report.failures());
      evaluations += report.evaluations();
    }

    assertThat(failures).isEmpty();
    assertThat(evaluations).isPositive();
  }

  private static List<Path> scripts(Path directory, String prefix) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".test"))
          .filter(file -> directory.relativize(file).toString().startsWith(prefix))
          .sorted()
          .toList();
    }
  }
}
