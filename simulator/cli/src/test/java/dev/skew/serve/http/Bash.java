package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs scripts in which {@code skew} is the program under test. */
final class Bash {

  private static final String SKEW =
      "skew() { \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 dev.skew.serve.cli.Main \"$@\"; }\n";

  private Bash() {}

  /** Returns the output of a script that must succeed. */
  static String run(Path directory, String script) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-ec", SKEW + script)
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("(SKEW_|PG).*"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", script, output).isZero();
    return output;
  }
}
