package dev.skew.system.kubernetes;

import static dev.skew.system.kubernetes.PodsRun.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A defect reaches pods only in a version or a value that they do not have yet. */
class UnchangedPodsTest {
  private static final String REST = "services: { graph: [{ name: web }] }\n";
  private static final String OBJECTS =
      "objects: [%s]".formatted(deployment("web", 1, "env: [{ name: MODE, value: old }]"));

  @Test
  void aDefectInTheFirstVersionIsRefusedUntilAnotherVersionRuns() {
    String defect = "chaos service release --service web --version v2.1.0 --fail 80%";
    try (PodsRun run = new PodsRun(1, REST, OBJECTS)) {
      run.perform(defect).advanceTo(1);
      assertThat(run.cluster().injections()).isEmpty();

      run.perform("chaos service release --service web --version v2.2.0").advanceTo(2);
      run.perform(defect).advanceTo(3);
      assertThat(run.cluster().injections()).hasSize(2);
    }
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
