package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneTargetsIT {
  private static final String SYSTEM =
      """
      name: shop
      duration: 1m
      draft: { added: [ingress, etcd] }
      topology:
        regions: [a, b]
        nodes:
          - { role: service, service: ingress, count: 2 }
          - { role: service, service: web, count: %d }
          - { role: etcd, count: 3 }
      services:
        graph: [{ name: ingress, ingress: { routes: [{ path: /, to: web }] } }, { name: web }]
      """;

  private static List<IncidentTarget> targets(int webInstances) {
    return new ZoneTargets(TestScenarios.read(SYSTEM.formatted(webInstances))).all();
  }

  @Test
  void noFaultOfAZoneHitsWhatADraftHasAdded() {
    assertThat(targets(2))
        .filteredOn(each -> each.part().equals("b"))
        .hasSize(3)
        .allSatisfy(
            each ->
                assertThat(each.values())
                    .containsEntry("inside", "web-1")
                    .containsEntry("outside", "web-0,etcd-0,etcd-1,etcd-2"));
  }

  @Test
  void aZoneThatHasOnlyAddedComponentsHasNoFaults() {
    assertThat(targets(1))
        .extracting(each -> each.kind() + " " + each.part())
        .containsExactly("system-zone a", "system-uplink ");
  }
}
