package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class PodHeapIT {
  @Test
  void theKubeletRestartsAContainerThatHasAborted() {
    String pods =
        """
        name: pods
        duration: 1h
        topology: { nodes: [{ role: kubernetes }, { role: client }] }
        services: { graph: [{ name: web, runtime: nodejs, heap: 64MiB }] }
        kubernetes:
          objects: [{ kind: Deployment, metadata: { name: web }, spec: { template: { spec: { containers: [{}] } } } }]
        workloads: [{ name: users, target: services, open: { rate: 5/s } }]
        timeline: [{ at: 10s, for: 2s, fault: chaos service fill --service web }]
        """;
    try (SmallShop shell = new SmallShop(TestScenarios.read(pods))) {
      shell.run("sleep 45");

      assertThat(shell.run("kubectl describe pods"))
          .containsPattern("Exit Code: +134")
          .containsPattern("Restart Count: +1")
          .containsPattern("Ready: +True");
    }
  }
}
