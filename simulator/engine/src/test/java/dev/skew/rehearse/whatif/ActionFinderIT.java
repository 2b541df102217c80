package dev.skew.rehearse.whatif;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionFinderIT {

  private static final String STORY =
      """
      name: story
      duration: 1m
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - { id: cut, at: 10s, command: chaos network partition --nodes etcd-0 }
        - { id: seen, after: cut, when: { metric: up == 0 } }
        - { id: repair, after: seen, command: chaos network heal }
      """;

  @ParameterizedTest
  @CsvSource({
    "repair, that step waits for a condition",
    "network heal, --what-if 'without repair'",
    "seen, that step has no command",
    "flood, no matching command"
  })
  void saysWhyAStepCannotBeOmitted(String query, String reason) {
    RunRequest base = RunRequest.of(TestScenarios.read(STORY), 1);

    assertThatThrownBy(() -> Fork.of(base, 0, List.of(), List.of(query)))
        .hasMessageContaining(reason);
  }
}
