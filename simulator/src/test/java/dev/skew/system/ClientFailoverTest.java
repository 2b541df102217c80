package dev.skew.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that know all nodes of a data store move on when one that it can spare loses power. */
class ClientFailoverTest {

  @ParameterizedTest
  @CsvSource({
    "etcd, consensus, linearizable, '', true",
    "mysql, replicas, one, '', true",
    "store, store, quorum, 'store: { clientFailover: true }', true",
    "store, store, quorum, '', false"
  })
  void requestsSucceedWithoutAFollower(
      String role, String target, String read, String section, boolean movesOn)
      throws ScenarioException {
    String scenario =
        """
        name: follower
        duration: 70s
        topology: { nodes: [{ role: %s, count: 3 }, { role: client }] }
        %s
        workloads:
          - { name: app, target: %s, start: 5s, open: { rate: 2/s }, mix: { %s: 1, write: 1 } }
        timeline:
          - { at: 10s, fault: chaos node crash --kind power --nodes %s-2 }
        expect:
          - { measure: write-availability, comparator: equal, value: 100%%, start: 40s, end: 65s }
          - { measure: read-availability, comparator: equal, value: 100%%, start: 40s, end: 65s }
        """
            .formatted(role, section, target, read, role);

    Report report =
        new Simulation()
            .run(RunRequest.of(ScenarioReader.read("test.yaml", scenario), 1), RunListener.NONE);

    assertThat(report.expectations())
        .extracting(Report.ExpectationResult::met)
        .containsOnly(movesOn);
  }
}
