package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineProfileIT {

  private static final String PUTS =
      """
      name: puts
      duration: 8s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client }
      links:
        default: { latency: { mean: 40us, jitter: 20us, distribution: lognormal }, fifo: true }
        clients: { latency: 300us, fifo: true }
      workloads:
        - { name: put, target: consensus, route: leader, closed: { sessions: 1 }, mix: { write: 1 }, start: 5s, stop: 7s }
      """;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void defaultMachinesHaveTheRecordedPutLatency(long seed) throws ScenarioException {
    Report report = run(PUTS, seed);

    assertThat(millis(report, "write-p50")).isCloseTo(1.28, withinPercentage(10));
    assertThat(millis(report, "write-p99")).isCloseTo(2.48, withinPercentage(20));
  }

  @Test
  void constantMachinesHaveNoTail() throws ScenarioException {
    Report report = run(PUTS + "nodes: { profile: constant }", 1);

    assertThat(millis(report, "write-p99")).isLessThan(1.1 * millis(report, "write-p50"));
  }

  @Test
  void theMembersOfASharedHostQueueForItsDisk() throws ScenarioException {
    String disk = "nodes:\n  default: { disk: { fsync: 10ms } }\n";

    Report separate = run(PUTS + disk, 1);
    Report shared = run(PUTS + disk + "  sharedHost: { speedVariation: 0% }", 1);

    assertThat(millis(separate, "write-p50")).isLessThan(12);
    assertThat(millis(shared, "write-p50")).isGreaterThan(20);
  }

  @Test
  void theGatewayDelaysRequestsAndReplies() throws ScenarioException {
    String host = "nodes: { sharedHost: { speedVariation: 0%%, coldFactor: 0, gateway: %s } }";

    double without = millis(run(PUTS + host.formatted("0s"), 1), "write-p50");
    double with = millis(run(PUTS + host.formatted("5ms"), 1), "write-p50");

    assertThat(with - without).isBetween(9.5, 10.5);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void replicasFindTheirSourceAtTheFirstStart(long seed) throws ScenarioException {
    Report report =
        run(
            """
            name: replicas
            duration: 5s
            topology: { nodes: [{ role: mysql, count: 5 }, { role: client }] }
            workloads:
              - { name: w, target: replicas, open: { rate: 10/s }, mix: { write: 1 }, start: 1s }
            expect:
              - { measure: replica-lag-max, comparator: at-most, value: 1s }
            """,
            seed);

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  private static double millis(Report report, String measure) {
    return Objects.requireNonNull(report.measures().get(measure)).doubleValue() * 1_000;
  }

  private static Report run(String text, long seed) throws ScenarioException {
    return new Simulation()
        .run(RunRequest.of(ScenarioReader.read("a.yaml", text), seed), RunListener.NONE);
  }
}
