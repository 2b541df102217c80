package dev.skew.system.etcd;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import org.junit.jupiter.api.Test;

/** The client sends about 600 requests after the fault, 200 to each member. */
class ClientFailoverTest {

  private static final String KILL = "chaos node crash --kind kill --nodes etcd-2";

  private static double failed(String consensus, String workload, String fault) {
    Report report =
        simulate(
            """
            name: failover
            duration: 45s
            topology:
              nodes: [{ role: etcd, count: 3 }, { role: client }]
            consensus: { %s }
            workloads:
              - { name: app, target: consensus, open: { rate: 20/s }, keys: { count: 50 }, start: 6s, stop: 40s, %s }
            """
                .formatted(consensus, workload),
            at(4, "chaos raft move-leader --to etcd-0"),
            at(10, fault));
    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    return measured(report, "operations-failed") + measured(report, "operations-unknown");
  }

  @Test
  void killedFollowerCostsNoRequests() {
    assertThat(failed("", "mix: { write: 1, linearizable: 1 }", KILL)).isZero();
    assertThat(failed("clientFailover: false", "mix: { write: 1 }", KILL)).isGreaterThan(150);
  }

  @Test
  void clientLeavesAStoppingFollowerBeforeItRefusesRequests() {
    assertThat(failed("", "mix: { write: 1 }", "chaos unit stop --nodes etcd-2")).isZero();
  }

  @Test
  void unreachableMemberGetsRequestsUntilTcpGivesUp() {
    assertThat(failed("", "mix: { write: 1 }", "chaos network partition --nodes etcd-2 --clients"))
        .isBetween(40.0, 90.0);
  }

  @Test
  void pausedFollowerKeepsReceivingRequests() {
    assertThat(failed("", "mix: { write: 1 }", "chaos node pause --nodes etcd-2"))
        .isGreaterThan(150);
  }

  @Test
  void pinnedClientStaysWithItsMember() {
    assertThat(failed("", "mix: { write: 1 }, route: etcd-2", KILL)).isGreaterThan(500);
  }

  @Test
  void onlyReadsAreRetriedWhenTheirConnectionCloses() {
    String frozenThenKilled = "chaos node pause --nodes etcd-2 && sleep 1s && " + KILL;

    assertThat(failed("", "mix: { linearizable: 1 }", frozenThenKilled)).isZero();
    assertThat(failed("", "mix: { write: 1 }", frozenThenKilled)).isBetween(2.0, 15.0);
  }

  @Test
  void clientReturnsToAMemberOnlyAfterItsBackoff() {
    String puts =
        "curl -s etcd-2:2379/metrics | awk '/^grpc_server_started_total.*\"Put\"/ {print $2}'";
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      // The client dials again after 1, 2.6, 5.2, 9.3, 15.8, 26.3 and 43.1 seconds.
      shell.run(KILL, "sleep 32", "ssh etcd-2 sudo systemctl start etcd");

      assertThat(shell.type("sleep 5", puts)).isEqualTo("0\n");
      assertThat(shell.type("sleep 15", puts)).matches("[1-9]\\d*\n");
    }
  }
}
