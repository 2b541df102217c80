package dev.skew.conformance.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.conformance.application.Outcome.Firing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonIT {

  @Test
  void anAlertOfOnlyOneSideIsAMiss() {
    Comparison comparison =
        Comparison.of(
            Map.of(
                "leak", fired(Map.of("A", 30, "B", 40, "C", 50)), "surge", fired(Map.of("A", 1))),
            Map.of("leak", fired(Map.of("A", 33, "B", 32, "D", 50))));

    assertThat(comparison.score()).isEqualTo("2 of 4 pairs (50 %), median difference 5.5 s");
    assertThatThrownBy(comparison::assertWithinBounds).hasMessageContaining("miss  leak");
  }

  @Test
  void theMedianMayBeTenSeconds() {
    Map<String, Outcome> real = Map.of("leak", fired(Map.of("A", 30)));

    Comparison.of(real, Map.of("leak", fired(Map.of("A", 40)))).assertWithinBounds();
    assertThatThrownBy(
            Comparison.of(real, Map.of("leak", fired(Map.of("A", 41))))::assertWithinBounds)
        .hasMessageContaining("11.0 s");
  }

  @Test
  void aRunSeemsDisturbedIfAnAlertIsEarlyNewOrMissing() {
    Optional<Outcome> recorded = Optional.of(fired(Map.of("A", 30)));

    assertThat(fired(Map.of("A", 0)).seemsDisturbed(recorded)).isFalse();
    assertThat(fired(Map.of("A", -1)).seemsDisturbed(recorded)).isTrue();
    assertThat(fired(Map.of("A", 30, "B", 40)).seemsDisturbed(recorded)).isTrue();
    assertThat(fired(Map.of()).seemsDisturbed(recorded)).isTrue();
    assertThat(fired(Map.of("B", 40)).seemsDisturbed(Optional.empty())).isFalse();
    assertThat(fired(Map.of("B", -1)).seemsDisturbed(Optional.empty())).isTrue();
  }

  @Test
  void aPartialRunKeepsTheOtherFaults(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("recorded");
    Outcome.merge(file, Map.of("surge", fired(Map.of("A", 5)), "leak", fired(Map.of("B", 7))));
    Outcome.merge(file, Map.of("leak", fired(Map.of())));

    assertThat(Files.readString(file))
        .isEqualTo("leak\n  # a note\n\nsurge\n  # a note\n  A from 5 to the end\n");
    assertThat(Outcome.read(file)).containsEntry("surge", fired(Map.of("A", 5)));
  }

  @Test
  void aRealAlertSpansItsInstancesAndEndsAtTheNextEvaluation() throws Exception {
    String result =
        """
        [{"metric": {"alertname": "A", "instance": "a"}, "values": [[1035.2, "1"], [1040.2, "1"]]},
         {"metric": {"alertname": "A", "instance": "b"}, "values": [[1030.2, "1"]]}]
        """;

    assertThat(Trial.alerts(new ObjectMapper().readTree(result), 1_000_000))
        .isEqualTo(Map.of("A", new Firing(30, 45)));
  }

  private static Outcome fired(Map<String, Integer> seconds) {
    Outcome outcome = new Outcome(List.of("a note"), new TreeMap<>());
    seconds.forEach(
        (name, from) -> outcome.alerts().put(name, new Firing(from, Fault.OBSERVED_SECONDS)));
    return outcome;
  }
}
