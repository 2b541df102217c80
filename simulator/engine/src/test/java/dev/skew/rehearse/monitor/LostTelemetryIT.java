package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.ScenarioReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostTelemetryIT {

  private static final String SCENARIO =
      """
      name: lost
      model: %d
      duration: 150s
      topology: { nodes: [{ role: service, service: web, count: 2 }] }
      services: { graph: [{ name: web }] }
      timeline: [{ at: 30s, for: 60s, fault: chaos scrape drop %s }]
      """;

  @ParameterizedTest
  @CsvSource({
    "3, --job node, 2, 0",
    "1, --job node --node web-0, 3, 1",
    "3, --job node --keep-targets, 4, 0"
  })
  void seriesEndUntilTheFaultDoes(int model, String flags, int targets, int hosts) {
    ScrapedScenario run = ScrapedScenario.of(SCENARIO.formatted(model, flags));

    assertThat(run.series("up{job=~\"node|service\"} == 1", 80)).hasSize(targets);
    assertThat(run.series("node_time_seconds", 80)).hasSize(hosts);
    assertThat(run.series("node_time_seconds", 140)).hasSize(2);
  }

  @Test
  void anUnknownJobIsRejected() {
    assertThatThrownBy(() -> ScenarioReader.read("s.yaml", SCENARIO.formatted(3, "--job nodes")))
        .hasMessageContainingAll("s.yaml:6", "nodes", "node");
  }
}
