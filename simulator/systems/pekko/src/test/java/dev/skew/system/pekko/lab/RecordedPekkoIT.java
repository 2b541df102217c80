package dev.skew.system.pekko.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Compares Skew with what a real cluster did. {@code -Dpredict=true} stores first predictions. */
class RecordedPekkoIT {

  @Test
  void everyFaultHasAFirstPrediction() throws IOException {
    ResultFile file = ResultFile.FIRST_PREDICTIONS;
    for (LabFault fault : LabFault.values()) {
      if (Boolean.getBoolean("predict") && file.trialsOf(fault).isEmpty()) {
        file.update(
            "Seeds 1 to 3, stored before the first real trial.", SimulatedTrial.results(fault));
      }

      assertThat(file.trialsOf(fault)).as("-Dpredict=true adds %s", fault.label()).isNotEmpty();
    }
  }
}
