package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each failure of etcd can be diagnosed and repaired with the real tools. */
class EtcdRepairsIT {

  private static final String CLUSTER =
      """
      name: repairs
      duration: 4m
      topology:
        nodes:
          - { role: etcd, count: 3, version: 3.5.17 }
          - { role: etcd, count: 1, version: 3.5.17, spare: true }
          - { role: client }
      workloads:
        - { name: config, target: consensus, open: { rate: 5/s }, keys: { count: 3 }, mix: { write: 1, linearizable: 1 }, stop: 230s }
      """;

  private static final String MEMBERS =
      "etcd-0=http://etcd-0:2380,etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380";

  private static final String ALLOW_LOSS =
      """
      expect:
        - { invariant: acknowledged-writes, verdict: open }
        - { invariant: linearizability, verdict: open }
        - { invariant: read-your-writes, verdict: open }
        - { invariant: monotonic-reads, verdict: open }
        - { invariant: monotonic-writes, verdict: open }
        - { invariant: causality, verdict: open }
      """;

  @Test
  void aDeadMachineIsReplacedByALearnerThatIsThenPromoted() {
    try (EtcdShell shell = shell(fault("chaos node crash --nodes etcd-2"))) {
      assertThat(shell.type(add("etcd-3"))).contains("unhealthy cluster");
      shell.run(remove("etcd-2"), "sleep 3", EtcdShell.addMember("etcd-3", "--learner"));
      String promote = "etcdctl member promote " + id(shell, "etcd-3");
      assertThat(shell.type(promote)).contains("in sync with leader");
      assertThat(shell.type("etcdctl member add etcd-2 --peer-urls=http://etcd-2:2380 --learner"))
          .contains("too many learner members");

      shell.run(start("etcd-3"), "sleep 15");
      assertThat(shell.type("etcdctl member list | grep etcd-3"))
          .contains(" started")
          .endsWith("true\n");
      assertThat(shell.type("etcdctl --endpoints=etcd-3:2379 get key-0"))
          .contains("not supported for learner");
      shell.run("etcdctl --endpoints=etcd-3:2379 get key-0 --consistency=s", promote);

      assertThat(shell.type("etcdctl member list")).doesNotContain("true");
      assertRecovered(shell, 3);
    }
  }

  @Test
  void addingAMemberDoesNotPowerItsMachineOn() {
    try (EtcdShell shell = shell(fault("chaos node crash --nodes etcd-2"))) {
      shell.run(remove("etcd-2"), "sleep 3", "chaos etcd member-add --node etcd-2", "sleep 30");

      assertThat(shell.type("etcdctl member list")).containsOnlyOnce("unstarted");
      assertThat(shell.type("chaos etcd force-new-cluster --node etcd-2")).contains("is down");
    }
  }

  @Test
  void aRemovedMemberReturnsOnlyWithAnEmptyDirectory() {
    try (EtcdShell shell = shell("")) {
      shell.run(remove("etcd-2"), "sleep 5", add("etcd-2"));
      shell.type(start("etcd-2"), "sleep 10");
      assertThat(shell.type("etcdctl member list")).containsOnlyOnce("unstarted");

      shell.run(wipe("etcd-2"), start("etcd-2"));

      assertRecovered(shell, 3);
    }
  }

  @Test
  void aMemberThatLostItsDataIsRemovedAndAddedAgain() {
    try (EtcdShell shell = shell(fault("chaos etcd lose-data --nodes etcd-2"))) {
      shell.run(wipe("etcd-2"), remove("etcd-2"), "sleep 3", add("etcd-2"), start("etcd-2"));

      assertRecovered(shell, 3);
    }
  }

  @Test
  void theSurvivorOfALostQuorumBecomesANewCluster() {
    try (EtcdShell shell =
        shell(ALLOW_LOSS + fault("chaos etcd lose-data --nodes etcd-1,etcd-2"))) {
      String force = "ssh etcd-0 sudo etcd --force-new-cluster --data-dir=/var/lib/etcd";
      assertThat(shell.type("etcdctl member list")).contains("context deadline exceeded");
      assertThat(shell.type(force)).contains("address already in use");

      shell.run(
          wipe("etcd-1"),
          wipe("etcd-2"),
          stop("etcd-0"),
          force,
          start("etcd-0"),
          "sleep 5",
          add("etcd-1"),
          start("etcd-1"),
          "sleep 10",
          add("etcd-2"),
          start("etcd-2"));

      assertRecovered(shell, 3);
    }
  }

  @Test
  void aSnapshotIsRestoredOnEachMemberAndLaterWritesAreLost() {
    try (EtcdShell shell = shell(ALLOW_LOSS)) {
      shell.run(
          "etcdctl put marker old",
          "etcdctl --endpoints=etcd-1:2379 snapshot save /backup/a.db",
          "etcdctl put marker new",
          "sleep 10");
      assertThat(shell.type(restore("etcd-0"))).contains("not empty");

      List<String> nodes = List.of("etcd-0", "etcd-1", "etcd-2");
      nodes.forEach(node -> shell.run(wipe(node), restore(node)));
      nodes.forEach(node -> shell.run(start(node)));

      assertThat(shell.type("sleep 10", "etcdctl get marker --print-value-only"))
          .isEqualTo("old\n");
      assertServes(shell, 3);
      assertThat(TestScenarios.measured(shell.finish(), "acknowledged-writes-lost")).isPositive();
    }
  }

  @Test
  void restoringOneMemberOfAHealthyClusterOnlyIsolatesThatMember() {
    try (EtcdShell shell = shell("")) {
      shell.run(
          "etcdctl --endpoints=etcd-1:2379 snapshot save /backup/a.db",
          "sleep 10",
          wipe("etcd-2"),
          restore("etcd-2"),
          start("etcd-2"),
          "sleep 10");
      ShellAnswer health = shell.execute("etcdctl endpoint health");
      assertThat(health.out()).hasLineCount(2);
      assertThat(health.err()).contains("etcd-2:2379 is unhealthy");

      shell.run(wipe("etcd-2"), remove("etcd-2"), add("etcd-2"), start("etcd-2"));

      assertRecovered(shell, 3);
    }
  }

  @Test
  void aFullDatabaseIsCompactedDefragmentedAndDisarmed() {
    try (EtcdShell shell =
        shell("consensus: { backend: { quota: 16MiB } }\n" + fault("chaos etcd runaway-writer"))) {
      assertThat(shell.type("etcdctl put canary 1")).contains("database space exceeded");
      assertThat(shell.type("etcdctl get / --prefix --keys-only")).contains("bulk-import");

      shell.run(
          scale("bulk-import"),
          "etcdctl compact " + shell.revision(),
          "etcdctl defrag --cluster",
          "etcdctl alarm disarm");

      assertRecovered(shell, 3);
    }
  }

  @Test
  void slowWatchersAreStopped() {
    try (EtcdShell shell =
        shell(
            "consensus: { watchers: 3 }\n"
                + fault("chaos etcd watchers --count 30 --read-rate 1"))) {
      shell.run("sleep 150");
      assertThat(shell.value("sum(etcd_debugging_mvcc_slow_watcher_total)")).isEqualTo(30);
      assertThat(shell.type("etcdctl lease list")).startsWith("found 6 leases");

      shell.run("kubectl get deployments | grep cache-sync", scale("cache-sync"), "sleep 30");

      assertThat(shell.type("kubectl get deployments")).doesNotContain("cache-sync");

      assertThat(shell.value("sum(etcd_debugging_mvcc_watcher_total)")).isEqualTo(3);
    }
  }

  @Test
  void anExpiredCertificateIsFoundAndRenewed() {
    try (EtcdShell shell =
        shell(
            "consensus: { certificateExpiry: 300d }\n"
                + fault("chaos etcd expire-certificate --nodes etcd-1"))) {
      String check = " openssl x509 -in /etc/kubernetes/pki/etcd/server.crt -noout -checkend 0";
      assertThat(shell.execute("ssh etcd-1" + check))
          .isEqualTo(ShellAnswer.of("Certificate will expire").withExitCode(1));
      shell.run("ssh etcd-0" + check);
      assertThat(shell.type("openssl s_client -connect etcd-1:2379 | openssl x509 -noout -enddate"))
          .matches("notAfter=\\w{3} [ \\d]\\d \\d\\d:\\d\\d:04 \\d{4} GMT\n");
      assertThat(shell.type("ssh etcd-1 sudo kubeadm certs check-expiration"))
          .contains("<invalid>");
      String curl = "curl -sS --cacert /etc/kubernetes/pki/etcd/server.crt https://";
      assertThat(shell.type("ssh etcd-0 " + curl + "etcd-1:2379/health"))
          .contains("(60)", "certificate has expired");
      assertThat(shell.type("ssh etcd-0 " + curl + "etcd-2:2379/health"))
          .contains("\"health\":\"true\"");
      assertThat(shell.type("curl -sS https://etcd-2:2379/health"))
          .contains("(60)", "local issuer");

      shell.run("ssh etcd-1 sudo kubeadm certs renew all", "ssh etcd-1" + check, "sleep 1");

      assertThat(shell.type("ssh etcd-1 sudo kubeadm certs check-expiration")).contains("364d");
      assertRecovered(shell, 3);
    }
  }

  @Test
  void aPromotedMinorityIsMirroredAndReplacedWithoutLosingWrites() {
    String split =
        """
        name: split
        duration: 4m
        topology:
          regions: [west, east]
          nodes:
            - { role: etcd, count: 3, regions: [west] }
            - { role: etcd, count: 2, regions: [east] }
            - { role: client, regions: [east] }
        workloads:
          - { name: east, target: consensus, open: { rate: 5/s }, keys: { prefix: east-, count: 3 }, mix: { write: 1 }, route: nearest-region, start: 15s, stop: 25s }
        timeline:
          - { at: 5s, fault: "chaos raft promote --nodes etcd-3,etcd-4 --force" }
        expect:
          - { invariant: committed-agreement, verdict: open }
          - { invariant: leader-completeness, verdict: open }
          - { invariant: one-leader-per-term, verdict: open }
          - { invariant: log-matching, verdict: open }
          - { invariant: commit-monotone, verdict: open }
        """;
    try (EtcdShell shell = new EtcdShell(TestScenarios.read(split), 30)) {
      assertThat(shell.type("etcdctl endpoint status | grep -c true")).isEqualTo("2\n");
      assertThat(shell.type("etcdctl --endpoints=etcd-0:2379 get east- --prefix")).isEmpty();

      shell.run(
          "etcdctl --endpoints=etcd-3:2379 make-mirror --prefix=east- etcd-0:2379",
          wipe("etcd-3"),
          wipe("etcd-4"),
          remove("etcd-3"),
          remove("etcd-4"));
      shell.run(add("etcd-3"), start("etcd-3"), "sleep 5", add("etcd-4"), start("etcd-4"));

      assertThat(shell.type("sleep 5", "etcdctl --endpoints=etcd-4:2379 get east- --prefix"))
          .hasLineCount(6);
      assertServes(shell, 5);
      Report report = shell.finish();
      assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
      assertThat(TestScenarios.measured(report, "acknowledged-writes-lost")).isZero();
    }
  }

  @Test
  void anOperatorsKeysAndLeasesViolateNothing() {
    try (EtcdShell shell = shell("")) {
      String lease = shell.type("etcdctl lease grant 10").split(" ", -1)[1];
      shell.run("etcdctl put --lease=" + lease + " 'a key' 'x && chaos node crash %'");
      assertThat(shell.type("etcdctl get 'a key'")).isEqualTo("a key\nx && chaos node crash %\n");
      assertThat(shell.type("etcdctl lease timetolive --keys " + lease))
          .contains("TTL(10s), remaining(9s), attached keys([a key])");
      assertThat(shell.type("sleep 12", "etcdctl get 'a key'")).isEmpty();

      assertThat(shell.type("etcdctl put key-1 x")).contains("not supported");
      assertThat(shell.type("etcdctl del '' --prefix")).contains("not supported");
      assertRecovered(shell, 3);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcdctl --endpoints=http://10.244.0.11:2379 endpoint health | is healthy",
        "etcdctl --endpoints etcd-1.etcd.default.svc:2379 endpoint --cluster health | etcd-2:2379 is healthy",
        "ssh etcd-0 etcdctl --endpoints=127.0.0.1:2379 --cacert=/a --cert=/b --key=/c endpoint health | is healthy",
        "ETCDCTL_WRITE_OUT=fields etcdctl get key- --prefix --count-only | \"Count\" : 3",
        "ETCDCTL_ENDPOINTS=etcd-1:2379 etcdctl --endpoints=etcd-0:2379 member list | conflicting environment variable",
        "etcdctl --endpoints=nowhere:2379 member list | no such host",
        "etcdctl member update a3959071884acd0c --peer-urls=http://etcd-1:2380 | updated in cluster",
        "etcdctl member update a3959071884acd0c --peer-urls=http://etcd-0:2380 | Peer URLs already exists",
        "etcdctl get a --cluster | unknown flag: --cluster",
        "etcdctl check perf | not supported in Skew",
        "etcdutl snapshot restore a.db | on the member itself",
        "ssh etcd-0 kubeadm certs renew all | does not use TLS",
      })
  void endpointsOptionsAndLimits(String line, String expected) {
    try (EtcdShell shell = shell("")) {
      assertThat(shell.type(line)).contains(expected);
    }
  }

  private static void assertRecovered(EtcdShell shell, int members) {
    assertServes(shell, members);
    assertThat(shell.finish().verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  private static void assertServes(EtcdShell shell, int members) {
    assertThat(shell.type("sleep 15", "etcdctl endpoint health --cluster"))
        .doesNotContain("unhealthy")
        .hasLineCount(members);
    assertThat(shell.type("etcdctl put canary 1")).isEqualTo("OK\n");
  }

  private static EtcdShell shell(String sections) {
    return new EtcdShell(TestScenarios.read(CLUSTER + sections), 15);
  }

  private static String fault(String line) {
    return "timeline:\n" + TestScenarios.entry(5, line);
  }

  private static String id(EtcdShell shell, String node) {
    return shell.type("etcdctl member list | grep " + node + " | cut -d, -f1").strip();
  }

  private static String remove(String node) {
    return "etcdctl member remove " + MemberId.of(new NodeId(0, node));
  }

  private static String add(String node) {
    return EtcdShell.addMember(node, "");
  }

  private static String stop(String node) {
    return "ssh " + node + " sudo systemctl stop etcd";
  }

  private static String start(String node) {
    return "ssh " + node + " sudo systemctl start etcd";
  }

  private static String wipe(String node) {
    return stop(node) + " && ssh " + node + " sudo rm -rf /var/lib/etcd";
  }

  private static String scale(String deployment) {
    return "kubectl scale deployment " + deployment + " --replicas=0";
  }

  private static String restore(String node) {
    return "ssh %1$s sudo etcdutl snapshot restore /backup/a.db --data-dir=/var/lib/etcd --name=%1$s --initial-advertise-peer-urls=http://%1$s:2380 --initial-cluster=%2$s"
        .formatted(node, MEMBERS);
  }
}
