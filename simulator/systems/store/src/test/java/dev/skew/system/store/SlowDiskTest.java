package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SlowDiskTest {

  /** The writes are in an SSTable before the disk slows down and the reads begin. */
  private static final String SCENARIO =
      """
      name: slow-reads
      duration: 12s
      topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
      store: { storage: { flushPeriod: 2s } }
      workloads:
        - { name: writes, target: store, stop: 1s, open: { rate: 20/s }, keys: { count: 2 }, mix: { write: 1 } }
        - { name: reads, target: store, start: 7s, open: { rate: 5/s }, keys: { count: 2 }, mix: { quorum: 1 } }
      timeline: [{ at: 6s, fault: chaos node disk --fault slow --latency 100ms --nodes all }]
      """;

  @Test
  void aSlowDiskDelaysReadsOfSSTablesExceptInFrozenModels() throws ScenarioException {
    assertThat(slowestReadSeconds(Model.DEFAULT)).isBetween(0.1, 0.5);
    assertThat(slowestReadSeconds(Model.V6)).isBetween(0.001, 0.02);
  }

  private static double slowestReadSeconds(Model model) throws ScenarioException {
    RunRequest request = RunRequest.of(ScenarioReader.read("slow-reads", SCENARIO, model), 1);
    Report report = new Simulation().run(request, RunListener.NONE);
    return Objects.requireNonNull(report.measures().get("read-p99")).doubleValue();
  }
}
