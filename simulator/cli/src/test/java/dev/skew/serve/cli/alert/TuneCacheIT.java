package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TuneCacheIT {
  private static final String SCENARIO =
      """
      name: small
      duration: 3m
      topology: { nodes: [{ role: etcd, count: 1 }] }
      timeline: [{ at: 30s, for: 1m, fault: chaos time jump --by +2s --nodes 1 }]
      """;

  @TempDir private Path directory = Path.of("");

  private final AtomicInteger simulated = new AtomicInteger();

  @Test
  void anEditedThresholdSimulatesNothingAndGivesTheSameReport() throws IOException {
    String cache = directory.resolve("cache").toString();

    Answer cold = tune(1, "--cache", cache);
    assertThat(simulated).hasValue(4);
    Answer warm = tune(1, "--cache", cache);
    assertThat(simulated).hasValue(0);
    Answer edited = tune(5, "--cache", cache);
    assertThat(simulated).hasValue(0);
    Answer editedWithout = tune(5, "--cache", cache, "--no-cache");
    assertThat(simulated).hasValue(4);

    assertThat(cold.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(warm.out()).isEqualTo(cold.out());
    assertThat(edited.out()).isEqualTo(editedWithout.out()).isNotEqualTo(cold.out());
  }

  @Test
  void aFileIsRejectedAsTheCache() throws IOException {
    Answer answer = tune(1, "--cache", directory.resolve("rules.yml").toString());

    assertThat(answer.err()).contains("rules.yml: not a directory");
    assertThat(tune(1, "--cache", directory.resolve("rules.yml/runs").toString()).err())
        .contains("runs: cannot be created");
  }

  private Answer tune(int threshold, String... options) throws IOException {
    String rules =
        "groups: [{name: g, rules: [{alert: Late, expr: abs(node_ntp_offset_seconds) > %d}]}]";
    List<String> line = new ArrayList<>(List.of("tune", "--seeds=1..2", "--routine=off"));
    line.add("--format=json");
    line.add("--scenario=" + Files.writeString(directory.resolve("small.yaml"), SCENARIO));
    line.add(
        Files.writeString(directory.resolve("rules.yml"), rules.formatted(threshold)).toString());
    line.addAll(List.of(options));
    simulated.set(0);
    return new Terminal(
            (request, listener) -> {
              simulated.incrementAndGet();
              return new Simulation().run(request, listener);
            })
        .type(line.toArray(String[]::new));
  }
}
