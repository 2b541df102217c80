package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryEstimateIT {

  private static final String STORE =
      """
      name: store
      duration: 1h
      topology:
        nodes: [{ role: store, count: %d }, { role: client, count: 10 }]
      workloads:
        - name: load
          target: store
          open: { rate: %d/s, sessions: %d }
          keys: { count: 100000 }
          mix: { quorum: 1, write: 1 }
      """;

  private static final String SERVICE =
      """
      name: service
      duration: 1h
      topology:
        nodes: [{ role: service, service: api }, { role: client }]
      services:
        graph: [{ name: api, concurrency: 10, queue: 100000, work: %s }]
      workloads:
        - name: load
          target: services
          open: { rate: 500/s }
          mix: { read: 1 }
          requests: { timeout: 1m }
      """;

  @Test
  void aLargeBusyClusterIsPredictedToNeedGigabytes() throws ScenarioException {
    assertThat(MemoryEstimate.initialBytes(read(STORE.formatted(990, 100_000, 10_000))))
        .isBetween(1_500_000_000L, 4_000_000_000L);
  }

  @Test
  void hostSeriesCountOnlyInModelsWithKubeStateMetrics() throws ScenarioException {
    long withHosts = bytesOfTenMoreServers(Model.V2);

    assertThat(withHosts - bytesOfTenMoreServers(Model.V1)).isCloseTo(780_000, withinPercentage(5));
    assertThat(bytesOfTenMoreServers(Model.V3)).isCloseTo(withHosts, withinPercentage(5));
  }

  private static long bytesOfTenMoreServers(Model model) throws ScenarioException {
    return MemoryEstimate.initialBytes(ScenarioReader.read("a", STORE.formatted(15, 1, 1), model))
        - MemoryEstimate.initialBytes(ScenarioReader.read("b", STORE.formatted(5, 1, 1), model));
  }

  @Test
  void thePredictionAgreesWithTheRunningEstimateWhichIsDeterministic() throws ScenarioException {
    Scenario scenario = read(STORE.formatted(5, 200, 20));

    long running = bytesAfterStart(scenario, List.of());

    assertThat(MemoryEstimate.initialBytes(scenario)).isBetween(running * 2 / 3, running * 3 / 2);
    assertThat(bytesAfterStart(scenario, List.of())).isEqualTo(running);
  }

  @Test
  void aBacklogCounts() throws ScenarioException {
    long healthy = bytesAfterStart(read(SERVICE.formatted("1ms")), List.of());

    assertThat(bytesAfterStart(read(SERVICE.formatted("1s")), List.of()))
        .isGreaterThan(healthy + 5_000_000);
  }

  @Test
  void seriesOfRecordingRulesCount() throws ScenarioException, BadFileException {
    Scenario scenario = read(STORE.formatted(5, 1, 10));
    String rules =
        """
        groups:
          - name: churn
            interval: 100ms
            rules:
              - record: churn
                expr: count_values without () ("at", up * time())
        """;

    long withRules =
        bytesAfterStart(scenario, RuleFile.read("rules", rules, RuleFile.Dialect.DEFAULT).groups());

    assertThat(withRules).isGreaterThan(bytesAfterStart(scenario, List.of()) + 300_000);
  }

  private static long bytesAfterStart(Scenario scenario, List<RuleGroup> rules) {
    try (SandboxRun run =
        new SandboxRun(
            RunRequest.of(scenario, 1),
            List.of(),
            MonitoringSetup.of(rules),
            List.of(),
            0,
            checkpoint -> {})) {
      run.advanceTo(15 * SimTime.SECOND);
      return run.estimatedBytes();
    }
  }

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioReader.read("test.yaml", text);
  }
}
