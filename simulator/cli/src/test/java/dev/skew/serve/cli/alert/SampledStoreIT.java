package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some series of a data store behind a sampled workload do not show its real load. */
class SampledStoreIT {

  private final TuneFixture skew;

  SampledStoreIT(@TempDir Path directory) throws IOException {
    skew = new TuneFixture(directory);
  }

  private void writeScenario(int model) throws IOException {
    skew.write(
        "sampled.yaml",
        """
        name: sampled
        model: %d
        duration: 1m
        topology:
          nodes: [{ role: service, service: web }, { role: mysql }, { role: client }]
        services:
          graph: [{ name: web }]
          edges: [{ from: web, to: mysql }]
        workloads: [{ name: users, target: services, open: { rate: 100/s, sample: 1/s } }]
        timeline: [{ at: 20s, fault: chaos node crash --nodes mysql-0 }]
        """
            .formatted(model));
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "run"})
  void aCommandWarnsOnceUnderAFrozenModel(String command) throws IOException {
    writeScenario(3);
    Answer answer = skew.run(command + " sampled.yaml");

    assertThat(answer.out() + answer.err())
        .containsOnlyOnce("only the sampled requests reach mysql");
  }

  @Test
  void aStoreThatCountsWeightsNeedsNoWarning() throws IOException {
    writeScenario(4);
    Answer answer = skew.run("check sampled.yaml");

    assertThat(answer.out() + answer.err()).doesNotContain("warning");
  }
}
