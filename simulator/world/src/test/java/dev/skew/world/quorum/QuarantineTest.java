package dev.skew.world.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that quarantines need a majority, are durable and leave enough members. */
class QuarantineTest {

  private final StoreBench bench = bench(5, new KeyspaceSettings.Replication(3, 1, 1));

  private static StoreBench bench(int nodes, KeyspaceSettings.Replication replication) {
    KeyspaceSettings keyspace =
        new KeyspaceSettings(
            "main", Versioning.HLC, replication, false, false, KeyspaceSettings.Merging.BY_HAND);
    return new StoreBench(1, nodes, StoreSettings.of(keyspace));
  }

  @Test
  void allNodesApplyTheMajorityDecision() {
    ClientResponse response = bench.order(1, 3, false, false);
    bench.runFor(SimTime.SECOND);

    assertThat(response.outcome()).isEqualTo(Outcome.OK);
    for (int node = 0; node < 5; node++) {
      assertThat(bench.quarantinedAt(node)).containsExactly(3);
    }
  }

  @Test
  void isolatedNodeLearnsTheDecisionByGossip() {
    bench.isolate(4);
    bench.order(1, 3, false, false);
    assertThat(bench.quarantinedAt(4)).isEmpty();

    bench.heal();
    bench.runFor(SimTime.MINUTE);

    assertThat(bench.quarantinedAt(4)).containsExactly(3);
  }

  /** No node has persisted the decision, but a majority has persisted its acceptance. */
  @Test
  void decisionSurvivesACrashOfAllNodes() {
    bench.order(1, 3, false, false);
    for (int node = 0; node < 5; node++) {
      bench.crash(node);
    }

    for (int node = 0; node < 5; node++) {
      bench.restart(node);
    }
    ClientResponse again = bench.order(2, 3, false, false);

    assertThat(again.outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.quarantinedAt(2)).containsExactly(3);
    assertThat(bench.store(2).quarantineEpoch()).isEqualTo(1);
  }

  @Test
  void minorityCannotDecideAndReportsIt() {
    bench.split(Set.of(0, 1));

    ClientResponse response = bench.order(1, 3, false, false);
    List<Integer> meanwhile = bench.quarantinedAt(1);

    assertThat(response.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(response.error()).isEqualTo("fewer than 3 members have voted");
    assertThat(meanwhile).isEmpty();
  }

  @Test
  void quarantineMustLeaveAMajorityOfVoters() {
    bench.order(1, 3, false, false);
    bench.order(1, 4, false, true);

    ClientResponse third = bench.order(1, 2, false, true);
    ClientResponse only =
        bench(1, new KeyspaceSettings.Replication(1, 1, 1)).order(0, 0, false, true);

    assertThat(third.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(third.error())
        .startsWith("too few members would remain: 2 of 5, quorum is 3")
        .contains("--force cannot override this");
    assertThat(only.error()).startsWith("db-0 is the last voter; --force cannot override this");
    assertThat(bench.quarantinedAt(1)).containsExactly(3, 4);
  }

  @Test
  void quarantineMustLeaveEveryKeyAQuorumUnlessForced() {
    StoreBench quorums = bench(5, new KeyspaceSettings.Replication(3, 2, 2));
    quorums.order(1, 3, false, false);

    ClientResponse refused = quorums.order(1, 4, false, false);
    ClientResponse forced = quorums.order(1, 4, false, true);

    assertThat(refused.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(refused.error())
        .isEqualTo("too few replicas would remain for some keys in keyspace main: 1, quorum is 2");
    assertThat(forced.outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void timestampAuthorityCannotBeQuarantined() {
    KeyspaceSettings keyspace = KeyspaceSettings.of("main", Versioning.DB_TIMESTAMP);
    StoreBench stamped = new StoreBench(1, 5, StoreSettings.of(keyspace));

    ClientResponse refused = stamped.order(1, 0, false, false);

    assertThat(refused.error()).isEqualTo("db-0 is the timestamp authority of keyspace main");
  }

  @Test
  void liftingRequiresAQuarantinedNode() {
    ClientResponse refused = bench.order(1, 3, true, false);

    assertThat(refused.error()).isEqualTo("db-3 is not quarantined");
  }

  @Test
  void twoConcurrentQuarantinesBothSucceed() {
    bench.submitQuarantine(0, 3, false, false);
    bench.submitQuarantine(1, 4, false, false);

    bench.runFor(20 * SimTime.SECOND);

    assertThat(bench.responses.values())
        .extracting(ClientResponse::outcome)
        .containsExactly(Outcome.OK, Outcome.OK);
    assertThat(bench.quarantinedAt(2)).containsExactly(3, 4);
  }
}
