package dev.skew.map.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedInputsTest {

  private static final String SYSTEM =
      """
      name: small
      duration: 1m
      topology: { nodes: [{ role: service, service: web, count: 1 }] }
      services: { graph: [{ name: web, work: 5ms }] }
      monitoring: { scrape_interval: 15s }
      """;

  private final SharedInputs shared = new SharedInputs();

  @ParameterizedTest
  @CsvSource({"count: 1, count: 2", "5ms, 6ms", "15s, 30s"})
  void aKeyFollowsTheContentsOfEachSharedPart(String before, String after) {
    Optional<String> key = shared.keyOf(AlertCases.parse(SYSTEM));

    assertThat(key).isPresent().isEqualTo(new SharedInputs().keyOf(AlertCases.parse(SYSTEM)));
    assertThat(shared.keyOf(AlertCases.parse(SYSTEM.replace(before, after))))
        .isPresent()
        .isNotEqualTo(key);
  }

  @Test
  void eachProfileHasItsOwnScrapeIntervals() {
    assertThat(shared.scrapeMillisByJob(AlertCases.parse(SYSTEM))).containsEntry("node", 15_000L);
    assertThat(shared.scrapeMillisByJob(AlertCases.parse(SYSTEM.replace("15s", "30s"))))
        .containsEntry("node", 30_000L);
  }
}
