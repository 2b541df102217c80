package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.LossAssertions.reasons;
import static dev.skew.rehearse.drill.LossReason.FAILED_SERVER;
import static dev.skew.rehearse.drill.LossReason.FAULT;
import static dev.skew.rehearse.drill.LossReason.NEEDLESS_ROLLBACK;
import static dev.skew.rehearse.drill.LossReason.SECOND_LEADER;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In each store, a write that one event loses counts only if a better repair would have kept it.
 */
class FailoverLossTest {

  private static final String MYSQL =
      system(
          "{ role: mysql, count: 3 }",
          "replicas",
          "expect: [{ invariant: acknowledged-writes, verdict: open }]");
  private static final String POSTGRES =
      system("{ role: postgres, count: 2 }, { role: etcd }", "postgres", "");
  private static final String ETCD = system("{ role: etcd, count: 3 }", "consensus", "");
  private static final String STORE =
      system(
          "{ role: store, count: 3 }",
          "store",
          "store: { keyspaces: [{ name: k, replicas: 1, writeQuorum: 1, readQuorum: 1 }] }");

  private static final String LAGGING_REPLICAS =
      "5s network partition --nodes mysql-0 --peers mysql-1,mysql-2";
  private static final String PROMOTE = "25s chaos replication promote --node mysql-1 --force";
  private static final String LAGGING_STANDBY =
      "10s network partition --nodes postgres-0 --peers postgres-1";

  private static String system(String servers, String target, String more) {
    return """
        topology: { nodes: [%s, { role: client }] }
        workloads: [{ name: w, target: %s, start: 3s, open: { rate: 2/s }, keys: { count: 10 }, mix: { write: 1 } }]
        %s
        """
        .formatted(servers, target, more);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node crash", "node pause", "network partition --clients"})
  void writesThatOnlyAFailedPrimaryHadDoNotCount(String failure) throws Exception {
    String timeline = LAGGING_REPLICAS + "; 20s " + failure + " --nodes mysql-0";

    assertThat(reasons(play(scenario(MYSQL, timeline), PROMOTE, 30)))
        .containsExactly(FAILED_SERVER);
  }

  @Test
  void fencingAFailedPrimaryCostsNothing() throws Exception {
    String timeline = LAGGING_REPLICAS + "; 20s node pause --nodes mysql-0";
    String script = "23s chaos node crash --nodes mysql-0; " + PROMOTE;

    assertThat(reasons(play(scenario(MYSQL, timeline), script, 30))).containsExactly(FAILED_SERVER);
  }

  @Test
  void promotingTheWorseReplicaCostsWhatTheBetterOneHad() throws Exception {
    String timeline =
        "5s replication stop --thread io --nodes mysql-1;"
            + " 12s replication stop --thread io --nodes mysql-2; 20s node crash --nodes mysql-0";

    SmallDrill worse = play(scenario(MYSQL, timeline), PROMOTE, 30);
    SmallDrill better = play(scenario(MYSQL, timeline), PROMOTE.replace("-1", "-2"), 30);

    assertThat(reasons(better)).containsExactly(FAILED_SERVER);
    assertThat(reasons(worse)).containsExactly(NEEDLESS_ROLLBACK, FAILED_SERVER);
    assertThat(worse.outcome().harm().lostWrites()).isEqualTo(totalLoss(worse) - totalLoss(better));
  }

  @Test
  void theWritesInARelayLogCouldHaveBeenKept() throws Exception {
    String timeline =
        "5s replication stop --thread io --nodes mysql-1;"
            + " 5s replication stop --thread sql --nodes mysql-2; 20s node crash --nodes mysql-0";

    assertThat(reasons(play(scenario(MYSQL, timeline), PROMOTE, 30)))
        .containsExactly(NEEDLESS_ROLLBACK);
  }

  @Test
  void aSecondPrimaryCountsIfTheRespondersMadeIt() throws Exception {
    String promoted = LAGGING_REPLICAS + "; 15s replication promote --node mysql-1 --force";
    String fence = "35s chaos replication read-only --nodes mysql-0";

    assertThat(reasons(play(scenario(MYSQL, promoted), fence, 40))).containsExactly(FAULT);
    assertThat(reasons(play(scenario(MYSQL, LAGGING_REPLICAS), PROMOTE + ";" + fence, 40)))
        .containsExactly(NEEDLESS_ROLLBACK, SECOND_LEADER);
  }

  @Test
  void keepingTheFormerOfTwoPrimariesCostsOnlyTheDifference() throws Exception {
    String timeline =
        LAGGING_REPLICAS
            + "; 20s network partition --clients --nodes mysql-0"
            + "; 20s replication promote --node mysql-1 --force";
    String failback =
        "%1$s chaos replication read-only --nodes mysql-0,mysql-1;"
            + " %1$s chaos replication read-only --off --nodes mysql-0";

    SmallDrill early = play(scenario(MYSQL, timeline), failback.formatted("30s"), 32);
    SmallDrill late = play(scenario(MYSQL, timeline), failback.formatted("70s"), 72);

    assertThat(reasons(early)).containsExactly(FAULT);
    assertThat(reasons(late)).containsExactly(NEEDLESS_ROLLBACK, FAULT);
  }

  @Test
  void aFailoverByPatroniCountsOnlyIfTheRespondersStoppedThePrimary() throws Exception {
    String crash = "node crash --nodes postgres-0";

    SmallDrill failed = play(scenario(POSTGRES, LAGGING_STANDBY + "; 15s " + crash), "", 60);
    SmallDrill stopped = play(scenario(POSTGRES, LAGGING_STANDBY), "15s chaos " + crash, 60);

    assertThat(reasons(failed)).containsExactly(FAILED_SERVER);
    assertThat(reasons(stopped)).containsExactly(NEEDLESS_ROLLBACK);
  }

  @Test
  void promotingTheOnlyStandbyOfADeadPrimaryCostsNothing() throws Exception {
    String timeline = LAGGING_STANDBY + "; 15s node crash --nodes postgres-0";

    SmallDrill drill =
        play(scenario(POSTGRES, timeline), "20s chaos postgres promote --nodes postgres-1", 30);

    assertThat(reasons(drill)).containsExactly(FAILED_SERVER);
  }

  @Test
  void restoringASnapshotIsNeedlessIfTheMembersCouldBeStarted() throws Exception {
    String members = " --nodes etcd-0,etcd-1,etcd-2";
    String backup = "10s etcd snapshot-save; 20s ";
    String restore = "25s chaos etcd snapshot-restore" + members;

    SmallDrill killed =
        play(scenario(ETCD, backup + "node crash --kind kill" + members), restore, 40);
    SmallDrill erased = play(scenario(ETCD, backup + "etcd lose-data" + members), restore, 40);

    assertThat(reasons(killed)).containsExactly(NEEDLESS_ROLLBACK);
    assertThat(reasons(erased)).isNotEmpty().noneMatch(LossReason::counts);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "20s chaos unit stop --nodes store-1; 22s chaos store wipe --nodes store-1; 24s chaos unit start --nodes store-1",
        "20s chaos unit stop --nodes store-1; 40s chaos store remove --node store-1"
      })
  void discardingTheOnlyReplicaOfAHealthyNodeCounts(String script) throws Exception {
    SmallDrill drill =
        play(scenario(STORE, "15s node pause --nodes store-0 --duration 1s"), script, 60);

    assertThat(reasons(drill)).containsExactly(NEEDLESS_ROLLBACK);
  }

  private static long totalLoss(SmallDrill drill) {
    return drill.outcome().lostWrites().orElseThrow().total();
  }
}
