package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the browser tests in {@code visualizer/test} against a server. The soak profile saves
 * screenshots of each view in {@code visualizer/target/screenshots}.
 */
@Order(1)
class BrowserIT {

  private static final Path VISUALIZER = Path.of("../visualizer");

  /** The script's exit code if no browser is installed. */
  private static final int NO_BROWSER = 3;

  /** For the tests of hosting, which start and kill a server of their own. */
  private static final String SKEW_COMMAND =
      String.join(
          "\n",
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-Xmx1g",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-cp",
          System.getProperty("java.class.path"),
          "dev.skew.serve.cli.Main");

  @Test
  void webUiWorksInABrowser(@TempDir Path directory) throws IOException, InterruptedException {
    try (RunningServer server = new RunningServer(directory, "")) {
      require(
          server.send("GET", "/", "", "").body().contains("id=\"root\""),
          "the build does not include the web UI");
      ProcessBuilder builder =
          new ProcessBuilder("node", "test/run.mjs")
              .directory(VISUALIZER.toFile())
              .redirectErrorStream(true);
      builder.environment().put("SKEW_SERVER", server.uri("").toString());
      builder.environment().put("SKEW_COMMAND", SKEW_COMMAND);
      builder.environment().put("NO_COLOR", "1");
      builder.environment().put("SKEW_SOAK", String.valueOf(Soak.ENABLED));
      Process browser = builder.start();
      String output = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      int exitCode = browser.waitFor();

      require(exitCode != NO_BROWSER, "Chromium was not found");
      assertThat(exitCode).as(output).isZero();
    }
  }

  private static void require(boolean condition, String cause) {
    if (!condition) {
      String reason = "SKIPPED: the browser tests did not run because " + cause;
      System.err.println(reason);
      assumeTrue(false, reason);
    }
  }
}
