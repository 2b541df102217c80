package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class ServerDetailsTest {

  private static final String LEAD = "chaos raft move-leader --to etcd-0";
  private static final String REMOVE =
      "etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)";
  private static final String ADD = "etcdctl member add etcd-2 --peer-urls=http://etcd-2:2380";
  private static final String DISCONNECTS =
      "sum(etcd_network_disconnected_peers_total{instance=\"etcd-0:2379\"})";
  private static final String TARGETS = "count(up{job=\"etcd\"})";

  private static String failures(String method, String code) {
    return "sum(increase(grpc_server_handled_total{grpc_method=\"%s\",grpc_code=\"%s\"}[5m]))"
        .formatted(method, code);
  }

  @Test
  void firstFailedCallShowsInRatesWithItsCodeAndDuration() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.type("sleep 10", ADD, "chaos node crash --kind kill --nodes etcd-1,etcd-2");
      shell.type("sleep 5", "etcdctl alarm list", "sleep 16");

      assertThat(shell.value(failures("MemberAdd", "FailedPrecondition"))).isPositive();
      assertThat(shell.value(failures("Alarm", "Unknown"))).isPositive();
      assertThat(shell.value("sum(grpc_server_handling_seconds_sum{grpc_method=\"Alarm\"})"))
          .isEqualTo(5);
      assertThat(shell.type("sql \"SELECT message FROM events WHERE component = 'audit'\""))
          .doesNotContain("ERROR")
          .doesNotContain("failed-call");
    }
  }

  @Test
  void memberAddWaitsFiveSecondsForARestartedPeer() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.run(LEAD, REMOVE, "ssh etcd-1 sudo systemctl restart etcd", "sleep 3");
      assertThat(shell.type(ADD)).contains("unhealthy cluster");

      shell.run("sleep 5", ADD);
    }
  }

  @Test
  void etcdctlWaitsForAnElectionWithinItsTimeout() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.run(LEAD, "chaos node crash --kind kill --nodes etcd-0", "etcdctl put canary 1");
    }
  }

  @Test
  void frozenPeerDisconnectsOnceAndAnswersItsProbeLate() {
    String slow = "sum(etcd_network_peer_round_trip_time_seconds_sum{instance=\"etcd-0:2379\"})";
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.run(LEAD, "chaos node pause --nodes etcd-2", "sleep 42");
      assertThat(shell.value(DISCONNECTS)).isEqualTo(1);
      assertThat(shell.value(slow)).isLessThan(0.05);

      shell.run("ssh etcd-2 'sudo kill -CONT $(pidof etcd)'", "sleep 21");
      assertThat(shell.value(slow)).isBetween(0.1, 0.7);
    }
  }

  @Test
  void removedMemberExitsCleanlyAndStaysATarget() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.run(LEAD, REMOVE, "sleep 25");

      assertThat(shell.type("ssh etcd-2 systemctl is-active etcd")).isEqualTo("inactive\n");
      assertThat(shell.value(DISCONNECTS)).isEqualTo(1);
      assertThat(shell.value("up{instance=\"etcd-2:2379\"}")).isZero();
    }
  }

  @Test
  void serviceDiscoveryDropsARemovedMember() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "monitoring: { static_targets: false }\n")) {
      shell.run(LEAD, REMOVE, "sleep 40");

      assertThat(shell.value(TARGETS)).isEqualTo(2);
    }
  }

  @Test
  void spareTakesTheTargetOfARemovedMember() {
    String scenario =
        """
        name: spare
        duration: 1h
        topology:
          nodes: [{ role: etcd, count: 3 }, { role: etcd, spare: true }]
        """;
    try (EtcdShell shell = new EtcdShell(TestScenarios.read(scenario), 10)) {
      shell.run(LEAD, REMOVE, "sleep 5", "chaos raft add-member --node etcd-3", "sleep 40");

      assertThat(shell.value(TARGETS)).isEqualTo(3);
      assertThat(shell.value("sum(up{job=\"etcd\"})")).isEqualTo(3);
    }
  }
}
