package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recommendations and gates on small, typical configurations. */
@Order(3)
class TuneVerdictsTest {

  private final TuneFixture skew;

  TuneVerdictsTest(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  @Test
  @Tag("soak")
  void aRecommendedForDurationOutlastsARoutineRestart() throws IOException {
    Answer tuning =
        skew.run("tune hold.rules.yml --scenario outage.yaml --seeds 1..20 --write better.yml");

    assertThat(tuning.out()).contains("'for' is bounded by rolling-restart");
    assertThat(skew.run("run routine-restart.yaml --rules better.yml").exitCode())
        .isEqualTo(ExitCode.MET);
  }

  @Test
  @Tag("soak")
  void anUnmarkedRestartCountsAsAFaultButDoesNotShortenFor() throws IOException {
    JsonNode report =
        skew.json("tune hold.rules.yml --scenario outage-and-restart.yaml --seeds 1..20");

    assertThat(report.at("/all/faults/crash/of").asInt()).isEqualTo(40);
    assertThat(forDuration(report)).isGreaterThan(Duration.ofSeconds(70));
  }

  @Test
  @Tag("soak")
  void aBenignRestartIsNotAMissedFault() throws IOException {
    String file = "outage-and-restart.yaml";
    skew.write(file, skew.read(file).replace("id: planned,", "id: planned, benign: true,"));

    JsonNode report =
        skew.json("tune hold.rules.yml --scenario outage-and-restart.yaml --seeds 1..20");

    assertThat(report.at("/all/faults/crash/found").asInt()).isEqualTo(20);
    assertThat(report.at("/all/faults/crash/of").asInt()).isEqualTo(20);
    assertThat(report.get("baseline").findValuesAsText("event")).contains("planned");
    assertThat(forDuration(report)).isGreaterThan(Duration.ofSeconds(70));
  }

  @Test
  @Tag("soak")
  void aCriticalRuleStaysWhenItsWarningDetectsTheFault() throws IOException {
    JsonNode report = skew.json("tune tiers.rules.yml --scenario slow-disk.yaml --seeds 1..20");

    assertThat(report.at("/matrix/0/outcome").asText()).isEqualTo("warns");
    assertThat(report.at("/rules/1/name").asText()).isEqualTo("SyncSlow critical");
    assertThat(report.at("/rules/1").has("advice")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"dropped, no integration", "muted, muted"})
  void undeliveredAlertFailsTheGate(String routing, String reason) throws IOException {
    Answer answer =
        skew.run(
            "tune hold.rules.yml --scenario outage.yaml --seeds 1..2 --routine off --alertmanager "
                + routing
                + ".alertmanager.yml --require recall>=0.95");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(answer.out())
        .containsSubsequence("recall>=0.95 for crash: not met, measured 0 %", reason);
  }

  private static Duration forDuration(JsonNode report) {
    return Quantities.duration(
        report.at("/rules/0/advice/for").asText(report.at("/rules/0/for").asText()));
  }
}
