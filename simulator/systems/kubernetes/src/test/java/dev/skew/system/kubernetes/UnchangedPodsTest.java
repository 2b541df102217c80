package dev.skew.system.kubernetes;

import static dev.skew.system.kubernetes.PodsRun.deployment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.ScenarioReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A defect reaches pods only in a version or a value that they do not have yet. */
class UnchangedPodsTest {
  private static final String REST = "services: { graph: [{ name: web }] }\n";
  private static final String OBJECTS =
      "objects: [%s]".formatted(deployment("web", 1, "env: [{ name: MODE, value: old }]"));

  @Test
  void aFileCannotGiveADefectToTheFirstVersion() throws Exception {
    String text =
        PodsRun.scenario(1, REST, OBJECTS)
            + "timeline: [{ at: 5s, fault: chaos service release --service web --version v2.1.0 --fail 80% }]\n";

    assertThatThrownBy(() -> ScenarioReader.read("a.yaml", text))
        .hasMessageContaining("web already runs v2.1.0");
    assertThat(ScenarioReader.read("a.yaml", text + "model: 5").timeline()).hasSize(1);
    assertThat(ScenarioReader.read("a.yaml", text.replace(" --fail 80%", "")).timeline())
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "6, release --version v2.2.0, false",
    "6, release --version v2.3.0, true",
    "6, configure --set MODE=old, false",
    "6, configure --set MODE=new, true",
    "5, release --version v2.2.0, true",
    "5, configure --set MODE=old, true"
  })
  void aRunRefusesADefectInWhatIsDeployed(int model, String change, boolean isAccepted) {
    try (PodsRun run = new PodsRun(1, REST + "model: " + model, OBJECTS)) {
      run.perform("chaos service release --service web --version v2.2.0").advanceTo(1);
      run.perform("chaos service " + change + " --service web --fail 80%").advanceTo(2);

      assertThat(run.cluster().injections()).hasSize(isAccepted ? 2 : 1);
    }
  }
}
