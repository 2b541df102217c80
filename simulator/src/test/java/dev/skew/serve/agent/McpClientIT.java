package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs {@code visualizer/test/mcp.test.ts}, in which the official client starts real servers. */
class McpClientIT {
  private static final Path VISUALIZER = Path.of("../visualizer");

  @Test
  void theOfficialClientPlaysDrills() throws IOException, InterruptedException {
    assumeTrue(
        Files.isDirectory(VISUALIZER.resolve("node_modules")),
        "the build did not install the Node.js packages");
    String command =
        String.join(
            "\n",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            "dev.skew.serve.cli.Main");
    ProcessBuilder builder =
        new ProcessBuilder("npm", "run", "mcp")
            .directory(VISUALIZER.toFile())
            .redirectErrorStream(true);
    builder.environment().put("SKEW_COMMAND", command);
    builder.environment().put("SKEW_SOAK", String.valueOf(Soak.ENABLED));
    builder.environment().put("NO_COLOR", "1");

    Process client = builder.start();

    String output = new String(client.getInputStream().readAllBytes(), UTF_8);
    assertThat(client.waitFor()).as(output).isZero();
  }
}
