package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassHintsTest {

  private static List<String> hintsForMixedVersions(int model) throws DrillInputException {
    String system = "model: " + model + "\ntopology: { nodes: [{ role: store, count: 3 }] }\n";
    SmallDrill drill =
        play(
            scenario(system, "1s deploy --version mixed"), "2s hint; 3s hint; 4s hint; 5s hint", 6);
    return drill.monitor().hints(drill.log()).given().stream().map(Hints.Hint::text).toList();
  }

  @Test
  void theHintsForMixedVersionsShowThemAndNameTheWorkloadOfTheStore() throws DrillInputException {
    assertThat(hintsForMixedVersions(6))
        .startsWith("compare the deployed versions (dashboard truth-health, promql app_info)")
        .endsWith("repair: return to one release (kubectl rollout undo statefulset/store)");
  }

  @Test
  void aFrozenModelKeepsItsHints() throws DrillInputException {
    assertThat(String.join("\n", hintsForMixedVersions(5)))
        .contains("kubectl get pods", "deployment/store");
  }
}
