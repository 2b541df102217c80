package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchCommandTest {

  private static final String SCENARIO = "../scenarios/plain-cluster.yaml";

  @TempDir private Path folder = Path.of("");

  @Test
  void aFindIsWrittenAsAScenarioThatFailsWhenItIsRun() throws IOException {
    String rules = "../scenarios/rules/blind-spots/absent-metric.yml";

    Answer answer =
        search(
            SCENARIO,
            "--rules",
            rules,
            "--runs",
            Soak.ENABLED ? "20" : "4",
            "--out",
            folder.toString());

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.FAILED);
    String again =
        answer.out().lines().filter(line -> line.contains(" run ")).findFirst().orElseThrow();
    String[] words = again.strip().replaceFirst("\\S+ ", "").split(" ");
    Answer run = new Terminal(new Simulation()).type(words);
    assertThat(run.exitCode()).as(again + run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out())
        .contains("longest-unpaged-outage at-most 120 s")
        .doesNotContain("Notifications");
  }

  @Test
  void whatCannotBeReadOrWrittenIsSaidBeforeTheSearch() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    Path broken = Files.writeString(folder.resolve("broken.yml"), "groups: [{ nmae: x }]");

    assertRefused("missing.yml", SCENARIO, "--rules", "missing.yml");
    assertRefused("broken.yml", SCENARIO, "--rules", broken.toString());
    assertRefused("missing.yaml", "missing.yaml");
    assertRefused("is not a writable directory", SCENARIO, "--out", file.toString());
  }

  @Test
  void rulesThatWakeNobodyAreNotSearched() throws IOException {
    Path rules = folder.resolve("quiet.yml");
    Files.writeString(
        rules,
        """
        groups:
        - name: quiet
          rules:
          - { alert: Down, expr: up == 0, labels: { severity: warn } }
        """);

    assertRefused("no alert has a paging severity", SCENARIO, "--rules", rules.toString());
  }

  @Test
  void aScenarioThatFailsByItselfIsNotSearched() throws IOException {
    Path scenario = folder.resolve("hopeless.yaml");
    Files.writeString(
        scenario, Files.readString(Path.of(SCENARIO)).replace("at-most", "more-than"));

    assertRefused("violated with no fault injected (seed 1)", scenario.toString());
  }

  @Test
  void whatCannotBeMeantIsSaid() {
    assertRefused("--runs must be between 1 and 1,000,000, got 0", SCENARIO, "--runs", "0");
    assertRefused(
        "unknown property 'speed'; expected one of invariant, service-level, medal, alert",
        SCENARIO,
        "--promise",
        "speed");
    assertRefused(
        "--grace must be greater than 0s", SCENARIO, "--promise", "alert", "--grace", "1h");
  }

  private static void assertRefused(String why, String... arguments) {
    Answer answer = search(arguments);

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains(why);
  }

  private static Answer search(String... arguments) {
    String[] line = new String[arguments.length + 1];
    line[0] = "search";
    System.arraycopy(arguments, 0, line, 1, arguments.length);
    return new Terminal(new Simulation()).type(line);
  }
}
