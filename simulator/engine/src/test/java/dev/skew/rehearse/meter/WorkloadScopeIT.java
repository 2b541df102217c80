package dev.skew.rehearse.meter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import org.junit.jupiter.api.Test;

class WorkloadScopeIT {

  @Test
  void serviceRatiosCountOnlyTheNamedWorkload() throws ScenarioException {
    assertAllMet(
        """
        name: two-workloads
        duration: 20s
        topology:
          nodes: [{ role: service, service: api }, { role: service, service: db }, { role: client }]
        services:
          graph: [{ name: api }, { name: db, stateful: true, work: 20ms }]
          edges: [{ from: api, to: db, timeout: 1s }]
        workloads:
          - { name: a, target: services, open: { rate: 5/s }, mix: { write: 1 }, stop: 15s }
          - name: a-b
            target: services
            open: { rate: 20/s }
            requests: { timeout: 10ms, retries: 0 }
            mix: { write: 1 }
            start: 2s
            stop: 15s
        expect:
          - { measure: request-success, workload: a, comparator: equal, value: 100% }
          - { measure: retry-amplification, workload: a, comparator: equal, value: 1 }
          - { measure: retry-amplification, workload: a-b, comparator: equal, value: 1 }
          - { measure: wasted-work, workload: a, comparator: equal, value: 0% }
          - { measure: wasted-work, workload: a-b, comparator: equal, value: 100% }
        """);
  }

  @Test
  void workloadThatNeverWritesHasNoStaleReads() throws ScenarioException {
    assertAllMet(
        """
        name: stale-reads
        duration: 20s
        topology:
          nodes: [{ role: mysql, count: 2 }, { role: client }]
        workloads:
          - { name: reader, target: replicas, open: { rate: 5/s }, mix: { one: 1 } }
          - name: writer
            target: replicas
            open: { rate: 20/s, sessions: 2 }
            keys: { count: 2 }
            mix: { one: 1, write: 1 }
        timeline:
          - { at: 2s, fault: chaos throttle replication --latency 5s --replicas 1 }
        expect:
          - { measure: stale-read-share, workload: reader, comparator: equal, value: 0% }
          - { measure: stale-read-share, workload: writer, comparator: at-least, value: 30% }
        """);
  }

  private static void assertAllMet(String text) throws ScenarioException {
    Report report =
        new Simulation().run(RunRequest.of(ScenarioReader.read("test", text), 1), RunListener.NONE);

    assertThat(report.expectations()).isNotEmpty().allMatch(Report.ExpectationResult::met);
  }
}
