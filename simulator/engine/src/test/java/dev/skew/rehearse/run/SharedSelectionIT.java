package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedSelectionIT {

  @Test
  void aCommandForOneRoleSelectsTheSameNodeAsTheRestOfItsLine() {
    String scenario =
        """
        name: chain
        duration: 2s
        topology: { nodes: [{ role: etcd, count: 5 }] }
        timeline:
          - { at: 1s, fault: chaos etcd configure --quota 1GiB --nodes 1/role:etcd && chaos unit restart --nodes 1/role:etcd }
        """;

    for (int seed = 1; seed <= 4; seed++) {
      List<String> nodes =
          TestScenarios.texts(TestScenarios.simulate(seed, scenario)).stream()
              .filter(text -> text.startsWith("chaos "))
              .map(text -> text.substring(text.indexOf('[')))
              .toList();

      assertThat(nodes).hasSize(2).containsOnly(nodes.get(0));
    }
  }
}
