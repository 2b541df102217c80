package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The launcher's first start in a fresh checkout, with stubs for the JDK and Maven. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {

  @TempDir private Path checkout = Path.of("");

  private Path programs = Path.of("");

  @BeforeEach
  void checkOut() throws IOException {
    programs = Files.createDirectories(checkout.resolve("jdk/bin"));
    Files.copy(Path.of("../skew"), checkout.resolve("skew"));
    Path libexec = Files.createDirectories(checkout.resolve("simulator/src/dist/libexec"));
    Files.copy(Path.of("src/dist/libexec/launch.sh"), libexec.resolve("launch.sh"));
    Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\n");
    program("java", "echo started");
    program("javac", "exit 0");
    program(
        "mvn",
        "echo \"$@\" >asked && mkdir -p simulator/target/lib && : >simulator/target/skew-simulator-1.jar");
  }

  @Test
  void firstStartBuildsTheProgramWithTheWebUi() throws Exception {
    assertThat(start())
        .contains("building (the first build takes a minute or two)")
        .endsWith("started\n");

    assertThat(checkout.resolve("asked"))
        .content()
        .contains("package")
        .doesNotContain("-Dexec.skip");
  }

  @Test
  void webUiIsSkippedIfNodeIsTooOld() throws Exception {
    program("node", "exit 1");

    assertThat(start()).contains("no Node.js 20 or later on PATH: building without the web UI");

    assertThat(checkout.resolve("asked")).content().contains("-Dexec.skip");
  }

  @Test
  void secondStartBuildsNothing() throws Exception {
    start();
    Files.delete(checkout.resolve("asked"));

    assertThat(start()).endsWith("started\n");

    assertThat(checkout.resolve("asked")).doesNotExist();
  }

  @Test
  void extensionsFollowTheProgramOnTheClassPath() throws Exception {
    program("java", "echo \"$@\"");
    Files.createFile(checkout.resolve("my lock.jar"));

    assertThat(start("my lock.jar:jdk/*"))
        .endsWith("skew-simulator-1.jar:my lock.jar:jdk/* dev.skew.serve.cli.Main --version\n");
  }

  @Test
  void onlyTheServerUsesACollectorWithShortPauses() throws Exception {
    program("java", "echo \"$@\"");

    assertThat(start("", "serve")).contains("-XX:+UseG1GC").doesNotContain("ParallelGC", "-Xmn");
    assertThat(start("", "run")).contains("-XX:+UseParallelGC").doesNotContain("G1GC");
  }

  @Test
  void aMissingExtensionIsNamed() throws Exception {
    assertThat(start("jdk:nope.jar")).endsWith("no such file or directory: nope.jar\n");
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String start() throws IOException, InterruptedException {
    return start("");
  }

  private String start(String classPath) throws IOException, InterruptedException {
    return start(classPath, "--version");
  }

  private String start(String classPath, String command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(List.of("sh", checkout.resolve("skew").toString(), command))
            .directory(checkout.toFile())
            .redirectErrorStream(true);
    builder.environment().put("SKEW_CLASSPATH", classPath);
    builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
    builder.environment().merge("PATH", programs + ":", (path, first) -> first + path);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return output;
  }
}
