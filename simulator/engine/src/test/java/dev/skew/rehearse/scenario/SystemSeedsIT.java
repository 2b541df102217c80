package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemSeedsIT {
  private static final String SCENARIO =
      """
      name: seeds
      model: %d
      duration: 1m
      topology: { nodes: [{ role: client }] }
      drill: { level: 1, noise: %b }
      """;

  @ParameterizedTest
  @CsvSource({
    "5, true, 10000000001, 10000000000",
    "5, true, 99999999999, 99000000000",
    "5, true, 9999999999, 9999999999",
    "5, true, 100000000001, 100000000001",
    "5, true, -10000000001, -10000000001",
    "5, false, 10000000001, 10000000001",
    "4, true, 10000000001, 10000000001"
  })
  void onlyCourseDrillsWithElevenDigitsShareASystem(
      int model, boolean noise, long seed, long system) {
    Scenario scenario = TestScenarios.read(SCENARIO.formatted(model, noise));

    assertThat(SystemSeeds.systemOf(scenario, seed)).isEqualTo(system);
  }

  @Test
  void systemsWrapAroundWithinElevenDigits() {
    assertThat(SystemSeeds.combine(89, 7)).isEqualTo(99_000_000_007L);
    assertThat(SystemSeeds.combine(90, 7)).isEqualTo(10_000_000_007L);
  }
}
