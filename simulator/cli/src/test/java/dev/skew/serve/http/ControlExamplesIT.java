package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the HTTP guide in Python and JUnit pass, and always give the same run. */
class ControlExamplesIT {

  private static final Path PYTHON = Checkout.path("docs/guides/partition_test.py");
  private static final Path JAVA =
      Checkout.path("simulator/http/src/test/java/dev/skew/serve/http/PartitionExample.java");
  private static final int ROUNDS = Soak.ENABLED ? 20 : 1;

  @Test
  void theGuideShowsTheTestedCode() throws IOException {
    assertThat(Files.readString(Checkout.path("docs/guides/http-control.md")))
        .contains(
            Files.readString(PYTHON), Files.readString(JAVA).replaceFirst("package .*\n\n", ""));
  }

  /** The examples run at the same time, so that they compete for the CPUs. */
  @Test
  void everyRoundGivesTheSameTraceHash(@TempDir Path directory) throws Exception {
    assumeFalse(
        Bash.run(directory, "command -v python3 || true").isEmpty(), "python3 is not installed");
    ExecutorService clients = Executors.newFixedThreadPool(8);
    try (RunningServer server = new RunningServer(directory, "")) {
      String url = "http://" + server.uri("/").getAuthority();
      List<Future<String>> runs = new ArrayList<>();
      for (int round = 0; round < ROUNDS; round++) {
        runs.add(clients.submit(() -> hashOfJunit(url)));
        runs.add(
            clients.submit(
                () ->
                    Bash.run(
                            directory,
                            "no_proxy='*' SKEW_SERVER=%s python3 '%s'".formatted(url, PYTHON))
                        .strip()));
      }

      for (Future<String> each : runs) {
        assertThat(each.get()).matches("[0-9a-f]{16}").isEqualTo(runs.get(0).get());
      }
    } finally {
      clients.shutdownNow();
    }
  }

  private static String hashOfJunit(String url) throws Exception {
    PartitionExample example = new PartitionExample();
    example.server = url;
    example.monitoringNoticesAPartitionInTime();
    String hash = example.call("GET", "", Map.of()).get("traceHash").asText();
    example.deleteSandbox();
    return hash;
  }
}
