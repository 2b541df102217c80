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
 * Has a browser look at the page of a running server: {@code visualizer/test} holds what it tries.
 * The soak profile saves screenshots of each view in {@code visualizer/target/screenshots}.
 */
@Order(1)
class BrowserTest {

  private static final Path PAGE = Path.of("../visualizer");

  /** What the script says where there is no browser. */
  private static final int NO_BROWSER = 3;

  @Test
  void peopleCanUseThePage(@TempDir Path folder) throws IOException, InterruptedException {
    try (RunningServer server = new RunningServer(folder, "")) {
      require(
          server.ask("GET", "/", "", "").body().contains("id=\"root\""),
          "the build does not include the web UI");
      ProcessBuilder builder =
          new ProcessBuilder("node", "test/run.mjs")
              .directory(PAGE.toFile())
              .redirectErrorStream(true);
      builder.environment().put("SKEW_SERVER", server.uri("").toString());
      builder.environment().put("NO_COLOR", "1");
      builder.environment().put("SKEW_SOAK", String.valueOf(Soak.ENABLED));
      Process browser = builder.start();
      String said = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      int exitCode = browser.waitFor();

      require(exitCode != NO_BROWSER, "Chromium was not found");
      assertThat(exitCode).as(said).isZero();
    }
  }

  private static void require(boolean isThere, String otherwise) {
    if (!isThere) {
      String reason = "SKIPPED: the browser tests did not run because " + otherwise;
      System.err.println(reason);
      assumeTrue(false, reason);
    }
  }
}
