package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class MixedTopologyIT {

  private static final String ALL_SYSTEMS =
      """
      name: mixed
      model: 1
      duration: 10s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: store, count: 3 }
          - { role: mysql, count: 2 }
          - { role: service, service: web }
          - { role: service, service: db }
          - { role: client }
      services:
        graph:
          - { name: web }
          - { name: db, stateful: true }
        edges:
          - { from: web, to: db, timeout: 200ms }
      workloads:
        - { name: config, target: consensus, open: { rate: 10/s }, mix: { linearizable: 50, write: 50 } }
        - { name: carts, target: store, open: { rate: 10/s }, mix: { one: 50, write: 50 } }
        - { name: orders, target: replicas, open: { rate: 10/s }, mix: { one: 50, write: 50 } }
        - { name: users, target: services, open: { rate: 10/s }, mix: { read: 50, write: 50 } }
      timeline:
        - { at: 4s, fault: "chaos node restart --down 1s --nodes etcd-1,store-1,mysql-1,db-0" }
      """;

  /** The hash depends on the order in which the systems install their machines. */
  @Test
  void allSystemsTogetherKeepTheirTraceHashUnderModelOne() {
    assertThat(TestScenarios.simulate(ALL_SYSTEMS).traceHash()).isEqualTo("a6ad17eac97fa176");
  }
}
