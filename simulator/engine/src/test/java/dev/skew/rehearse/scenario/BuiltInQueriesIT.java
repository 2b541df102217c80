package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuiltInQueriesIT {

  private static final String SLOW_SCRAPES =
      """
      name: slow
      duration: 5m
      topology: { nodes: [{ role: etcd }] }
      monitoring: { scrape_interval: 1m }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"a", "a{b=~\"5..|[^0-9].*\"}", "{b=~\"(c|d)\", e=\"\"}"})
  void aRateWindowCoversTwoScrapesWhateverItsSelector(String selector) {
    BuiltInQueries queries = new BuiltInQueries(TestScenarios.read(SLOW_SCRAPES));

    assertThat(queries.adapt("rate(" + selector + "[1m])")).isEqualTo("rate(" + selector + "[2m])");
  }
}
