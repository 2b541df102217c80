package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class MissingEndpointsIT {

  @Test
  void aCallerCountsAndLogsRefusedConnections() {
    String scenario =
        """
        name: pods
        duration: 2m
        topology: { nodes: [{ role: kubernetes }, { role: client }] }
        services:
          graph: [{ name: web, endpoints: [{ name: GET /cart, calls: [cart] }] }, { name: cart }]
        kubernetes:
          objects:
            - { kind: Deployment, metadata: { name: web } }
            - { kind: Deployment, metadata: { name: cart } }
        workloads: [{ name: users, target: services, start: 2s, open: { rate: 2/s } }]
        """;
    try (SmallShop shop = new SmallShop(TestScenarios.read(scenario))) {
      shop.run("kubectl scale deployment cart --replicas 0; sleep 20");

      assertThat(shop.logs("deployment/web"))
          .contains("connection to cart failed: connection refused");
      assertThat(shop.run("promql http_client_request_duration_seconds_count"))
          .contains("error_type=\"connection\"");
    }
  }
}
