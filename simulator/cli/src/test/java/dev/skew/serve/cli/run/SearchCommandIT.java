package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchCommandIT {

  private static final String SCENARIO = Checkout.path("scenarios/plain-cluster.yaml").toString();

  @TempDir private Path directory = Path.of("");

  @Test
  void findingIsWrittenAsAFailingScenario() throws IOException {
    String rules = Checkout.path("scenarios/rules/blind-spots/absent-metric.yml").toString();

    Answer result =
        search(
            SCENARIO,
            "--rules",
            rules,
            "--runs",
            Soak.ENABLED ? "20" : "4",
            "--out",
            directory.toString());

    assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.FAILED);
    assertThat(result.out())
        .contains("What to do\n  - Replay finding 1 (")
        .doesNotContain("Nothing to fix");
    String command =
        result.out().lines().filter(line -> line.contains(" run ")).findFirst().orElseThrow();
    String[] words = command.strip().replaceFirst("\\S+ ", "").split(" ");
    Answer run = new Terminal(new Simulation()).type(words);
    assertThat(run.exitCode()).as(command + run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out())
        .contains("longest-unpaged-outage at-most 120 s")
        .doesNotContain("Notifications");
  }

  @Test
  void invalidFilesAreRejectedBeforeTheSearch() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "");
    Path broken = Files.writeString(directory.resolve("broken.yml"), "groups: [{ nmae: x }]");

    assertRejected("missing.yml", SCENARIO, "--rules", "missing.yml");
    assertRejected("broken.yml", SCENARIO, "--rules", broken.toString());
    assertRejected("missing.yaml", "missing.yaml");
    assertRejected("is not a writable directory", SCENARIO, "--out", file.toString());
  }

  @Test
  void rulesWithoutAPagingAlertAreRejected() throws IOException {
    Path rules = directory.resolve("quiet.yml");
    Files.writeString(
        rules,
        """
        groups:
        - name: quiet
          rules:
          - { alert: Down, expr: up == 0, labels: { severity: warn } }
          - { alert: Slow, expr: scrape_duration_seconds > 5, labels: { severity: low } }
        """);

    assertRejected("no alert has a paging severity", SCENARIO, "--rules", rules.toString());
  }

  @Test
  void scenarioThatFailsWithoutFaultsIsRejected() throws IOException {
    Path scenario = directory.resolve("hopeless.yaml");
    Files.writeString(
        scenario, Files.readString(Path.of(SCENARIO)).replace("at-most", "more-than"));

    assertRejected("violated with no fault injected (seed 1)", scenario.toString());
  }

  @Test
  void invalidOptionsAreRejected() {
    assertRejected("--runs must be between 1 and 1,000,000, got 0", SCENARIO, "--runs", "0");
    assertRejected(
        "unknown property 'speed'; expected one of invariant, service-level, medal, alert",
        SCENARIO,
        "--promise",
        "speed");
    assertRejected(
        "--grace must be greater than 0s", SCENARIO, "--promise", "alert", "--grace", "1h");
  }

  private static void assertRejected(String message, String... arguments) {
    Answer result = search(arguments);

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains(message);
  }

  private static Answer search(String... arguments) {
    String[] line = new String[arguments.length + 1];
    line[0] = "search";
    System.arraycopy(arguments, 0, line, 1, arguments.length);
    return new Terminal(new Simulation()).type(line);
  }
}
