package dev.skew.training.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.simulation.RunRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("soak")
class TraceDiagnosisIT {

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aSlowServiceIsDiagnosedFromTracesAlone(long seed) {
    String file = "traces-only.sh";
    Responder responder = Responder.read(file, BundledText.read(Course.class, file));
    CourseDrill drill = Course.standard().find("slow-pages").orElseThrow();

    assertThat(responder.play(RunRequest.of(drill.scenario(), seed)).drill().score().medal())
        .isEqualTo(Medal.GOLD);
  }
}
