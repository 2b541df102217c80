package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs the real programs that are installed on this machine. */
public final class RealTools {

  private RealTools() {}

  /** Skips the test, with a message on standard error, if a program is not installed. */
  public static void require(String... programs) throws InterruptedException {
    for (String program : programs) {
      if (!isInstalled(program)) {
        String reason =
            "SKIPPED: no comparison with the real program, because "
                + program
                + " is not installed";
        System.err.println(reason);
        assumeTrue(false, reason);
      }
    }
  }

  private static boolean isInstalled(String program) throws InterruptedException {
    try {
      return new ProcessBuilder(program, program.equals("haproxy") ? "-v" : "--version")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Runs promtool and asserts that it succeeds. */
  public static void promtool(Object... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("promtool").redirectErrorStream(true);
    for (Object each : arguments) {
      builder.command().add(each.toString());
    }
    Process promtool = builder.start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }
}
