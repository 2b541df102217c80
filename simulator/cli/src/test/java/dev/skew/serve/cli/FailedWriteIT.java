package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs Skew under {@code ulimit -f}, which stands for a full disk or a quota. */
class FailedWriteIT {

  private static final String SCENARIO =
      """
      name: labels
      duration: 2m
      topology: { nodes: [{ role: service, service: labels, count: 2 }] }
      services: { graph: [{ name: labels }] }
      workloads: [{ name: senders, target: services, open: { rate: 1/s } }]
      """;

  private final Path directory;
  private final Path output;

  FailedWriteIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.output = Files.writeString(directory.resolve("out.yml"), "old");
    Files.writeString(directory.resolve("s.yaml"), SCENARIO);
    Files.writeString(
        directory.resolve("r.yml"),
        "groups: [{ name: own, rules: [{ alert: Down, expr: up == 0 }] }]");
  }

  static Stream<String> commands() {
    Stream<String> all =
        Stream.of(
            "run s.yaml --record out.yml",
            "run s.yaml --trace out.yml",
            "run s.yaml --report out.yml",
            "run s.yaml --export openmetrics=out.yml",
            "run s.yaml --alerts --rules r.yml --export promtool=out.yml",
            "tune r.yml --system s.yaml --faults app-outage-labels --routine off --no-cache --write out.yml");
    return Soak.ENABLED ? all : all.limit(2);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theOldFileRemainsIfNothingCanBeWritten(String command) throws Exception {
    assertThat(shell("ulimit -f 0; skew " + command, ExitCode.BAD_INPUT))
        .contains("out.yml: cannot be written: File too large");

    assertThat(output).hasContent("old");
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("out.yml", "r.yml", "s.yaml");
  }

  @Test
  @Tag("soak")
  void aRecordingKeepsWhatFits() throws Exception {
    shell("ulimit -f 2; skew run s.yaml --record out.yml", ExitCode.BAD_INPUT);

    assertThat(Terminal.real().type("replay", output.toString()).out())
        .contains("replay matches the recording");
  }

  @Test
  void lostStandardOutputIsAnError() throws Exception {
    assertThat(shell("ulimit -f 0; skew run --help >> out.yml", ExitCode.BAD_INPUT))
        .contains("standard output: cannot be written");
  }

  @Test
  @Tag("soak")
  void theFileBehindStandardOutputIsNotReplaced() throws Exception {
    shell("skew run s.yaml --record /dev/stdout --format json >> out.yml", ExitCode.MET);

    assertThat(output).content().startsWith("old").contains("scenario-text", "traceHash");
  }

  /** Returns the output and errors of a script, which must end with this exit code. */
  private String shell(String script, int exitCode) throws Exception {
    String skew =
        "skew() { \"$JAVA\" -XX:-UsePerfData -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s \"$@\"; }; "
            .formatted(Main.class.getName());
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", skew + script);
    builder
        .environment()
        .put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("LC_ALL", "C");
    Process child = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    try {
      String text = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(child.waitFor()).as(text).isEqualTo(exitCode);
      return text;
    } finally {
      child.destroy();
    }
  }
}
