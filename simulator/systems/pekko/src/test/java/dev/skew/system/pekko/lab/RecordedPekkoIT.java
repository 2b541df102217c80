package dev.skew.system.pekko.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.testkit.Soak;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares Skew with what a real cluster did. {@code -Dpredict=true} stores first predictions. */
class RecordedPekkoIT {

  private static final int SEEDS = 3;

  /** The short split ends in a race, so its median needs many seeds. */
  private static final int SEEDS_OF_A_RACE = 31;

  static List<LabFault> faults() {
    return Soak.ENABLED
        ? List.of(LabFault.values())
        : List.of(LabFault.SPLIT, LabFault.PAUSE_OLDEST, LabFault.STOP_OLDEST);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void theSurvivorsAndTheHandoverAreThoseOfTheRealCluster(LabFault fault) throws IOException {
    TrialResult real = TrialResult.typical(ResultFile.RECORDED.trialsOf(fault));
    int seeds = fault == LabFault.SHORT_SPLIT ? SEEDS_OF_A_RACE : SEEDS;

    TrialResult simulated = TrialResult.typical(SimulatedTrial.results(fault, seeds));

    assertThat(simulated).matches(trial -> trial.predicts(real), "is like " + real);
    if (fault == LabFault.PAUSE_OLDEST) {
      assertResumesAlike(simulated, real);
    }
  }

  /** The resumed node runs a second singleton for a moment, and learns of its quarantine. */
  private static void assertResumesAlike(TrialResult simulated, TrialResult real) {
    assertThat(simulated.twoSingletons()).isPositive().isCloseTo(real.twoSingletons(), within(1.0));
    assertThat(simulated.oldestDecides()).isEqualTo(real.oldestDecides());
  }

  @Test
  void everyFaultHasAFirstPrediction() throws IOException {
    ResultFile file = ResultFile.FIRST_PREDICTIONS;
    for (LabFault fault : LabFault.values()) {
      if (Boolean.getBoolean("predict") && file.trialsOf(fault).isEmpty()) {
        file.update(
            "Seeds 1 to 3, stored before the first real trial.",
            SimulatedTrial.results(fault, SEEDS));
      }

      assertThat(file.trialsOf(fault)).as("-Dpredict=true adds %s", fault.label()).isNotEmpty();
    }
  }
}
