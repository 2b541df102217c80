package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports and gates of automatic plans. Host rules need the cheapest topology. */
@Order(3)
class TuneWithoutScenarioIT {

  private final TuneFixture skew;

  TuneWithoutScenarioIT(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  private static final String DOWN =
      "alert: Down, expr: up == 0, for: 5m, labels: {severity: critical}";
  private static final String GATE =
      "tune r.yml --faults host-down --seeds 1..2 --routine off --require recall>=1";

  @Test
  void theMatrixSeparatesPagesWarningsAndNoise() throws IOException {
    skew.rules("r.yml", DOWN, "alert: Blip, expr: up == 0, labels: {severity: warning}");

    Answer answer = skew.run("tune r.yml --seeds 1..2 --routine off,missed-scrape=7");

    assertThat(answer.out())
        .containsPattern("host-down +5:\\d\\d +P5m +w\\d+s")
        .containsPattern("host-reboot-loop +only warns")
        .containsPattern("Blip .*missed-scrape");
    assertThat(answer.err()).containsPattern("0 of \\d+ runs");
  }

  @Test
  void aWideMatrixIsSplitToFitTheTerminal() throws IOException {
    skew.rules(
        "r.yml",
        IntStream.range(0, 20)
            .mapToObj(i -> DOWN.replace("Down", "Down" + i))
            .toArray(String[]::new));

    String out =
        skew.run(new Terminal(new Simulation()).interactive(), GATE)
            .out()
            .replaceAll("\\e\\[[\\d;]*m", "");

    assertThat(out.lines().skip(1)).allMatch(line -> line.length() <= 80);
    assertThat(out.split("P5m", -1)).hasSize(21);
  }

  @Test
  @Tag("soak")
  void aSavedPlanReproducesTheResults() throws IOException {
    skew.rules("r.yml", DOWN);

    JsonNode planned = skew.json("tune r.yml --save-plan plan/");
    JsonNode saved = skew.json("tune r.yml --per-entry --scenario plan/hosts.yaml");

    assertThat(planned.get("matrix").findValuesAsText("outcome")).contains("pages", "missed");
    assertThat(saved.get("rules").findValues("score"))
        .isEqualTo(planned.get("rules").findValues("score"));
    assertThat(skew.run("run plan/faults/host-down.yaml --seed 1 --alerts --rules r.yml").out())
        .contains("Down");
  }

  @Test
  @Tag("soak")
  void aDirectoryIsWrittenToADirectory() throws IOException {
    skew.rules("in/alerts.yml", "alert: Down, expr: 'node:up == 0', for: 15m");
    skew.rules("in/records.yml", "record: 'node:up', expr: up");

    Answer answer = skew.run("tune in/ --faults host-down --write out/");

    assertThat(answer.out()).contains("--faults host-down --seeds 5..8");
    assertThat(skew.read("out/alerts.yml")).contains("alert: Down").doesNotContain("15m");
    assertThat(skew.read("out/records.yml")).isEqualTo(skew.read("in/records.yml"));
  }

  @ParameterizedTest
  @CsvSource({
    "--faults nope, etcd-member-down",
    "--routine nope=1, rolling-restart",
    "--dry-run --require recall>=1, --dry-run has no results",
    "--scenario outage.yaml --faults crash, remove --scenario",
    "--scenario outage.yaml --scenario outage.yaml, rename one",
    "--require recall>=95, must be a ratio"
  })
  void invalidOptionsAreRejectedWithAHint(String options, String message) throws IOException {
    Answer answer = skew.run("tune hold.rules.yml " + options);

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains(message);
  }
}
