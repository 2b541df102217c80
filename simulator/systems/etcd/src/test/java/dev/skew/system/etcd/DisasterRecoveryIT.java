package dev.skew.system.etcd;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.read;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static dev.skew.rehearse.simulation.TestScenarios.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.testkit.Soak;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Member replacement and cluster rebuilds, and their effect on the checkers. */
class DisasterRecoveryIT {

  private static final String CLUSTER =
      """
      name: recovery
      duration: 70s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client }
      workloads:
        - { name: early, target: consensus, open: { rate: 20/s }, keys: { count: 5 }, mix: { write: 1 }, start: 3s, stop: 15s }
        - { name: late, target: consensus, open: { rate: 20/s }, keys: { count: 5 }, mix: { write: 1, linearizable: 1 }, start: 40s, stop: 60s }
      """;

  private static final String ALLOW_LOSS =
      "expect: [{ invariant: acknowledged-writes, verdict: violated }]\n";

  @Test
  void aRestoreThatLosesNothingViolatesNothing() {
    Report report =
        simulate(
            CLUSTER + "consensus: { initialClusterState: existing }\n",
            at(18, "chaos etcd snapshot-save"),
            at(20, "chaos etcd lose-data --nodes role:etcd"),
            at(25, "chaos etcd snapshot-restore"));

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(measured(report, "operations-failed")).isZero();
  }

  @Test
  void writesAfterTheSnapshotAreReportedAsLostAlthoughTheirKeysAreWrittenAgain() {
    Report report =
        simulate(
            CLUSTER.replace("write: 1, linearizable: 1", "write: 1") + ALLOW_LOSS,
            at(10, "chaos etcd snapshot-save"),
            at(25, "chaos etcd snapshot-restore"));

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(measured(report, "acknowledged-writes-lost")).isBetween(70.0, 130.0);
  }

  @Test
  void forcingAnUpToDateMemberViolatesNothing() {
    Report report =
        simulate(
            CLUSTER,
            at(18, "chaos etcd force-new-cluster --node etcd-1"),
            at(27, "chaos raft add-member --node etcd-0"),
            at(33, "chaos raft add-member --node etcd-2"),
            at(36, "chaos node crash --nodes etcd-1"));

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(texts(report)).anyMatch(text -> text.contains("has been permanently removed"));
    assertThat(measured(report, "operations-failed")).isZero();
  }

  @Test
  void forcingAMemberThatWasDownLosesTheWritesItMissed() {
    Report report =
        simulate(
            CLUSTER.replace("write: 1, linearizable: 1", "write: 1") + ALLOW_LOSS,
            at(8, "chaos raft move-leader --to etcd-0"),
            at(10, "chaos node crash --kind kill --nodes etcd-2"),
            at(20, "chaos etcd force-new-cluster --node etcd-2"));

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(measured(report, "acknowledged-writes-lost")).isBetween(60.0, 140.0);
  }

  @Test
  void aMemberWithoutDataCannotBeForced() {
    Report report =
        simulate(
            CLUSTER,
            at(18, "chaos etcd lose-data --nodes etcd-2"),
            at(20, "chaos etcd force-new-cluster --node etcd-2"));

    assertThat(texts(report)).anyMatch(text -> text.contains("data directory of etcd-2 is empty"));
  }

  @Test
  void aMemberThatLostItsDataReturnsUnderItsNameWithANewId() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      String list = "etcdctl member list | grep etcd-2 | cut -d, -f1";
      String id = shell.type(list).strip();
      shell.type("chaos etcd lose-data --nodes etcd-2", "sleep 10");
      assertThat(shell.type("kubectl logs etcd-2")).contains(id + " has already been bootstrapped");

      assertThat(shell.type("etcdctl member remove " + id)).contains("removed");
      String added =
          shell.type("ssh etcd-2 sudo systemctl stop etcd", EtcdShell.addMember("etcd-2", ""));
      assertThat(shell.type("etcdctl member list")).containsOnlyOnce("unstarted");
      String newId = shell.type("ssh etcd-2 sudo systemctl start etcd", "sleep 20", list).strip();

      assertThat(newId).isNotEqualTo(id);
      assertThat(added).contains(newId + " added");
      assertThat(shell.value("count(etcd_server_id{server_id=\"" + newId + "\"})")).isEqualTo(1);
      assertThat(
              shell.type(
                  "chaos node restart --nodes role:etcd",
                  "sleep 15",
                  "etcdctl endpoint health --cluster"))
          .hasLineCount(3)
          .doesNotContain("unhealthy");
    }
  }

  @Test
  void membersThatAreRestoredOneAtATimeFormOneCluster() {
    try (EtcdShell shell = new EtcdShell(read(CLUSTER), 18)) {
      String cluster =
          "etcdctl endpoint status -w json | jq .[].Status.header.cluster_id | sort -u";
      String before = shell.type(cluster);
      long revision = shell.revision();
      shell.type(
          "chaos etcd snapshot-save --file /backup/a.db", "chaos etcd lose-data --nodes role:etcd");
      assertThat(shell.type("etcdctl snapshot status /backup/a.db"))
          .contains(", " + revision + ", ");

      for (int i = 0; i < 3; i++) {
        shell.type(
            "chaos etcd snapshot-restore --file /backup/a.db --members etcd-0,etcd-1,etcd-2 --nodes etcd-"
                + i);
      }

      assertThat(shell.type("sleep 10", cluster)).hasLineCount(1).isNotEqualTo(before);
      assertThat(shell.revision()).isEqualTo(revision);
    }
  }

  /** None of these commands can lose a write, in any order or cluster state. */
  @Test
  void randomMaintenanceAndFaultsViolateNothing() {
    List<String> commands =
        List.of(
            "chaos raft remove-member --node etcd-%d",
            "chaos raft add-member --node etcd-%d",
            "chaos raft add-member --node etcd-%d",
            "chaos etcd member-add --node etcd-%d --learner",
            "chaos etcd member-promote --node etcd-%d",
            "chaos etcd member-remove --node etcd-%d",
            "chaos etcd put --key canary --value %d",
            "chaos etcd defrag --nodes etcd-%d",
            "chaos etcd compact --revision 1%d0",
            "chaos node restart --nodes etcd-%d",
            "chaos node crash --nodes etcd-%d --duration 2s",
            "chaos network partition --nodes etcd-%d --duration 5s",
            "chaos node disk --fault slow --latency 80ms --nodes etcd-%d --duration 6s",
            "chaos etcd expire-certificate --nodes etcd-%d --duration 4s",
            "chaos raft move-leader --to etcd-%d");
    String scenario =
        CLUSTER.replace("count: 3", "count: 4").replace("stop: 15s", "stop: 40s")
            + "consensus: { snapshotCount: 50, catchUpEntries: 10, backend: { initialData: 8MB } }\n";
    for (int seed = 1; seed <= (Soak.ENABLED ? 60 : 3); seed++) {
      RandomSource random = new Seed(seed).random();
      TimedCommand[] script = new TimedCommand[45];
      Arrays.setAll(
          script,
          i ->
              at(
                  4 + i,
                  String.format(commands.get(random.nextInt(commands.size())), random.nextInt(4))));

      assertThat(simulate(seed, scenario, script).violations()).as("seed %d", seed).isEmpty();
    }
  }
}
