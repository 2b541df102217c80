package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
class RecommendationsIT {

  private final CaseFiles files;

  RecommendationsIT(@TempDir Path directory) {
    files = new CaseFiles(directory);
  }

  @Test
  @Tag("soak")
  void anUnmarkedRestartCountsAsAFaultButDoesNotShortenFor() throws IOException {
    JsonNode report =
        files
            .tune("hold.rules.yml")
            .withDefaultRoutine()
            .onScenario("outage-and-restart.yaml")
            .seeds(20)
            .json();

    assertThat(report.at("/all/faults/crash/of").asInt()).isEqualTo(40);
    assertThat(forDuration(report)).isGreaterThan(Duration.ofSeconds(70));
  }

  @Test
  @Tag("soak")
  void aBenignRestartIsNotAMissedFault() throws IOException {
    String file = "outage-and-restart.yaml";
    files.write(file, files.read(file).replace("id: planned,", "id: planned, benign: true,"));

    JsonNode report =
        files
            .tune("hold.rules.yml")
            .withDefaultRoutine()
            .onScenario("outage-and-restart.yaml")
            .seeds(20)
            .json();

    assertThat(report.at("/all/faults/crash/found").asInt()).isEqualTo(20);
    assertThat(report.at("/all/faults/crash/of").asInt()).isEqualTo(20);
    assertThat(report.get("baseline").findValuesAsText("event")).contains("planned");
    assertThat(forDuration(report)).isGreaterThan(Duration.ofSeconds(70));
  }

  @Test
  @Tag("soak")
  void aCriticalRuleStaysWhenItsWarningDetectsTheFault() throws IOException {
    JsonNode report =
        files
            .tune("tiers.rules.yml")
            .withDefaultRoutine()
            .onScenario("slow-disk.yaml")
            .seeds(20)
            .json();

    assertThat(report.at("/matrix/0/outcome").asText()).isEqualTo("warns");
    assertThat(report.at("/rules/1/name").asText()).isEqualTo("SyncSlow critical");
    assertThat(report.at("/rules/1").has("advice")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"dropped, no integration", "muted, muted"})
  void undeliveredAlertFailsTheGate(String routing, String reason) throws IOException {
    TuneCase.Printed answer =
        files
            .tune("hold.rules.yml")
            .onScenario("outage.yaml")
            .routing(routing + ".alertmanager.yml")
            .require("recall>=0.95")
            .print();

    assertThat(answer.isMet()).isFalse();
    assertThat(answer.text())
        .containsSubsequence("recall>=0.95 for crash: not met, measured 0 %", reason);
  }

  private static Duration forDuration(JsonNode report) {
    return Quantities.duration(
        report.at("/rules/0/advice/for").asText(report.at("/rules/0/for").asText()));
  }
}
