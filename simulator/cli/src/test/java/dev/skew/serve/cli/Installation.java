package dev.skew.serve.cli;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The archive that Maven built, unpacked outside the checkout and put on PATH. */
record Installation(Path home, Path bin) {

  /** Shows the logs of servers after a failure, and ends background jobs. */
  private static final String ON_EXIT =
      "trap 'test $? = 0 || tail -v ./*.log 2>/dev/null || true; kill $(jobs -p) 2>/dev/null || true; wait' EXIT\n";

  /** The path contains a space, and the launcher is reached through a symbolic link. */
  static Installation unpackInto(Path directory) throws Exception {
    String archive =
        Objects.requireNonNull(System.getProperty("skew.archive"), "run with mvn verify");
    Path home = Files.createDirectory(directory.resolve("skew home"));
    Process tar =
        new ProcessBuilder("tar", "-xzf", archive, "--strip-components", "1")
            .directory(home.toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    Path bin = Files.createDirectory(directory.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("skew"), home.resolve("bin/skew"));
    return new Installation(home, bin);
  }

  /** Runs a script that must succeed, and returns its output. Background jobs end with it. */
  String bash(Path directory, String script) throws Exception {
    Path output = Files.createTempFile(bin, "output", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-ec", ON_EXIT + script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().merge("PATH", bin + ":", (path, first) -> first + path);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    if (Soak.ENABLED) {
      builder.environment().put("SKEW_CACHE", bin.resolveSibling("cache").toString());
      builder.environment().put("SKEW_CACHE_WAIT", "yes"); // nothing may outlive the test
    } else {
      // These runs are too short to repay a startup cache or the optimizing compiler.
      builder.environment().put("SKEW_CACHE", "off");
      builder.environment().put("SKEW_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    }
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      boolean exited = process.waitFor(10, MINUTES);
      String text = Files.readString(output);
      assertThat(exited && process.exitValue() == 0).as("%s%n%s", script, text).isTrue();
      return text;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
