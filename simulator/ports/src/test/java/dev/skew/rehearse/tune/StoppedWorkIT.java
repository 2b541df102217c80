package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoppedWorkIT {
  private static final String SYSTEM =
      """
      name: pods
      duration: 5m
      topology: { nodes: [{ role: kubernetes, count: 2 }, { role: postgres }] }
      services:
        graph:
          - { name: web }
          - { name: worker, jobs: [{ name: poll, every: 5s, work: 10ms, calls: [postgres] }] }
        edges: [{ from: web, to: postgres }]
      kubernetes:
        objects:
          - { kind: Deployment, metadata: { name: web } }
          - { kind: Deployment, metadata: { name: worker } }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;

  @Test
  void faultsOfAWorkerAndOfWhatItCallsStopItsWork() {
    List<ApplicableFault> faults = ApplicableFaults.of(TestScenarios.read(SYSTEM)).faults();

    assertThat(faults.stream().filter(ApplicableFault::stopsWork).map(ApplicableFault::name))
        .contains(
            "deployment-down-worker",
            "deployment-deleted-worker",
            "app-outage-worker",
            "app-wrong-address-worker-postgres",
            "app-job-failing-worker-poll",
            "postgres-all-down");
    assertThat(faults.stream().filter(each -> !each.stopsWork()).map(ApplicableFault::name))
        .contains(
            "deployment-down-web",
            "app-wrong-address-web-postgres",
            "endpoints-missing-worker",
            "app-slow-worker");
  }
}
