package dev.skew.rehearse.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultCandidatesTest {

  @ParameterizedTest
  @ValueSource(strings = {"plain-cluster", "careless-failover", "truth-crisis", "retry-storm"})
  void everyCandidateIsValidInItsScenario(String name)
      throws IOException, ScenarioException, BadFileException {
    Path file = Path.of("../scenarios", name + ".yaml");
    Scenario scenario = ScenarioReader.read(file);
    ScenarioTemplate template =
        ScenarioTemplate.of(name, Files.readString(file), ScenarioReader.read(file));
    List<String> entries = new ArrayList<>();
    for (FaultKind kind : FaultCandidates.of(scenario)) {
      for (int strength = 0; strength < kind.strengths().size(); strength++) {
        for (int target = 0; target < kind.targets().size(); target++) {
          entries.add(new ScheduledFault(kind, strength, target, 1, 1).entry(60));
        }
      }
    }

    assertThat(entries).hasSizeGreaterThan(50);
    assertThat(problems(template.scenario("all", 60, entries, List.of()))).isEmpty();
  }

  private static List<String> problems(String text) {
    try {
      ScenarioReader.read("search", text);
      return List.of();
    } catch (ScenarioException e) {
      return e.problems().stream().map(Object::toString).toList();
    }
  }
}
