package dev.skew.system.etcd.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.NodeSettings.Profile;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BuiltInRecordingsTest {

  @Test
  void recordingsCoverEveryKindOfExperiment() {
    assertThat(RecordingSet.builtIn().experiments().stream().<Class<?>>map(Experiment::getClass))
        .containsAll(List.of(Experiment.class.getPermittedSubclasses()));
  }

  @Test
  void defaultMachinesReproduceLeaseExpiry() {
    FidelityReport report = study(RecordingSet.builtIn().only("lease"), Profile.TYPICAL, 2);

    assertThat(report.comparisons()).isNotEmpty();
    assertThat(report.passes()).as(report.toText()).isTrue();
  }

  @Test
  @Tag("soak")
  void labProfileReproducesAllRecordings() {
    FidelityReport report = study(RecordingSet.builtIn(), Profile.LAB, 20);

    assertThat(report.behaviors()).hasSize(16);
    assertThat(report.passes()).as(report.toText()).isTrue();
  }

  private static FidelityReport study(RecordingSet recordings, Profile machines, int seeds) {
    return SimulatedExperiments.study(machines, seeds, 2, name -> {}).run(recordings);
  }
}
