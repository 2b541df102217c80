package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quota, compaction, defragmentation, watches and certificates, as an operator sees them. */
class EtcdMaintenanceIT {

  private static final String SMALL = "consensus: { backend: { quota: 4MiB } }\n";
  private static final String FILL = "chaos etcd runaway-writer --rate 500KiB --duration 15s";

  @Test
  void theAlarmReturnsWhileOneMemberIsNotDefragmented() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "consensus: { backend: { quota: 64KiB } }\n")) {
      shell.type("sleep 90");
      shell.type("etcdctl compaction " + shell.revision());
      shell.type("etcdctl defrag --endpoints=etcd-0:2379,etcd-1:2379");

      assertThat(shell.type("etcdctl alarm disarm")).contains("alarm:NOSPACE");
      assertThat(shell.type("sleep 5", "etcdctl alarm list")).hasLineCount(1).contains("NOSPACE");

      assertThat(shell.type("etcdctl defrag --cluster")).hasLineCount(3);
      long before = shell.revision();
      assertThat(shell.type("etcdctl alarm disarm", "sleep 5", "etcdctl alarm list")).isEmpty();
      assertThat(shell.revision()).isGreaterThan(before);
    }
  }

  @Test
  void aRestartKeepsTheAlarmAndDoesNotUndoADefrag() {
    try (EtcdShell shell = new EtcdShell("3.4.23", SMALL)) {
      shell.type(
          "chaos etcd runaway-writer --rate 1MiB --duration 15s",
          "sleep 20",
          "chaos etcd compact",
          "chaos etcd defrag");
      shell.type("chaos node restart --nodes role:etcd", "sleep 30");

      assertThat(shell.type("etcdctl alarm list")).contains("NOSPACE");
      assertThat(shell.value("max(etcd_mvcc_db_total_size_in_bytes)")).isLessThan(1_500_000);
    }
  }

  @Test
  void aLargerQuotaTakesEffectAtTheNextStart() {
    try (EtcdShell shell = new EtcdShell("3.4.23", SMALL)) {
      shell.type(
          "chaos etcd configure --quota 8MiB", "chaos node restart --nodes etcd-1", "sleep 30");

      assertThat(shell.value("sum(etcd_server_quota_backend_bytes)")).isEqualTo(16 << 20);
    }
  }

  @Test
  void automaticCompactionFreesPagesButDoesNotShrinkTheFile() {
    try (EtcdShell shell =
        new EtcdShell("3.4.23", "consensus: { backend: { autoCompaction: 30s } }\n")) {
      shell.type(FILL, "sleep 80");

      assertThat(shell.value("min(etcd_mvcc_db_total_size_in_bytes)")).isGreaterThan(7e6);
      assertThat(shell.value("max(etcd_mvcc_db_total_size_in_use_in_bytes)")).isLessThan(1e6);
      assertThat(shell.type("etcdctl get key-0 --rev=5")).contains("has been compacted");
      assertThat(shell.type("etcdctl watch key-0 --rev=5")).contains("watch is canceled");
    }
  }

  @Test
  void earlierRevisionsCanBeReadAndWatched() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      String first = shell.type("etcdctl get key --prefix --rev=2");

      assertThat(first).hasLineCount(2);
      assertThat(shell.execute("etcdctl watch key --prefix --rev=2").out())
          .startsWith("PUT\n" + first);
    }
  }

  @Test
  void aDefragOutlastsTheCommandTimeoutAndBlocksItsMember() {
    try (EtcdShell shell =
        new EtcdShell("3.4.23", "consensus: { backend: { initialData: 2GB } }\n")) {
      assertThat(shell.type("etcdctl --endpoints=etcd-1:2379 defrag"))
          .isEqualTo("Failed to defragment etcd member[etcd-1:2379] (context deadline exceeded)\n");
      assertThat(shell.type("etcdctl endpoint health"))
          .contains("etcd-1:2379 is unhealthy", "etcd-2:2379 is healthy");
      assertThat(
              shell.type("sleep 15", "etcdctl --endpoints=etcd-1:2379 defrag --command-timeout=1m"))
          .startsWith("Finished defragmenting");
      assertThat(shell.type("etcdctl endpoint health")).doesNotContain("unhealthy");
    }
  }

  @Test
  void aSlowDiskAndALostPeerAreLogged() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.type(
          "chaos raft move-leader --to etcd-0",
          "chaos node disk --fault slow --latency 1200ms --nodes etcd-1 --duration 10s",
          "sleep 15");
      shell.type("chaos node crash --kind kill --nodes etcd-2 --duration 8s", "sleep 12");

      assertThat(shell.type("kubectl logs etcd-1"))
          .contains("slow fdatasync: took 1s2", "apply request took too long");
      assertThat(shell.type("kubectl logs etcd-0"))
          .containsSubsequence(
              "lost the TCP streaming connection with peer etcd-2; peer etcd-2 became inactive",
              "health check for peer etcd-2 could not connect: dial tcp etcd-2:2380: connect: connection refused",
              "etcd-2 became active")
          .doesNotContain("slow fdatasync");
    }
  }

  @Test
  void watchersMoveToAnotherMemberAndTheirLeaseExpiresWhenTheyStop() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "consensus: { watchers: 3 }\n")) {
      shell.type(
          "chaos etcd watchers --count 10 --nodes etcd-1",
          "sleep 10",
          "chaos node crash --kind kill --nodes etcd-1",
          "sleep 30");
      assertThat(shell.value("sum(etcd_debugging_mvcc_watcher_total)")).isEqualTo(13);
      assertThat(shell.value("sum(etcd_debugging_server_lease_expired_total)")).isZero();

      shell.type("chaos etcd stop-clients", "sleep 35");
      assertThat(shell.value("sum(etcd_debugging_mvcc_watcher_total)")).isEqualTo(3);
      assertThat(shell.value("sum(etcd_debugging_server_lease_expired_total)")).isEqualTo(1);
    }
  }

  @Test
  void aMemberWhoseClockIsAheadRejectsValidCertificatesOnceItReconnects() {
    try (EtcdShell shell =
        new EtcdShell(
            "3.5.17",
            "consensus: { certificateExpiry: 1d }\nclocks: { default: { ntp: { enabled: false } } }\ntimeline: [{ at: 5s, nodes: etcd-2, fault: \"date -s '+2 days'\" }]\n")) {
      assertThat(shell.type("etcdctl endpoint health")).doesNotContain("unhealthy");
      assertThat(shell.type("ssh etcd-2 etcdctl endpoint health"))
          .contains("x509: certificate has expired");

      shell.type("chaos node restart --nodes etcd-2", "sleep 20");
      assertThat(shell.type("kubectl logs etcd-2"))
          .contains("x509: certificate has expired", "failed to publish");
      assertThat(shell.type("etcdctl endpoint health")).containsOnlyOnce("is unhealthy");

      shell.type("chaos etcd renew-certificate", "sleep 10");
      assertThat(shell.type("etcdctl endpoint health")).doesNotContain("unhealthy");
    }
  }

  @Test
  void anExpiredCertificateIsolatesItsMemberUntilItIsRenewed() {
    try (EtcdShell shell = new EtcdShell("3.5.17", "")) {
      shell.type("chaos etcd expire-certificate --nodes etcd-1 --in 20s", "sleep 10");
      assertThat(shell.value("sum(etcd_server_has_leader)")).isEqualTo(3);

      shell.type("sleep 40");
      assertThat(shell.value("sum(etcd_server_has_leader)")).isEqualTo(2);

      shell.type("chaos etcd renew-certificate --nodes etcd-1", "sleep 20");
      assertThat(shell.value("sum(etcd_server_has_leader)")).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chaos etcd configure | requires --quota or --auto-compaction",
        "chaos etcd configure --quota 1B | quota must be between 64KiB and 64GiB",
        "chaos etcd runaway-writer --rate 0B | rate must be between",
        "chaos etcd watchers --count 0 | count must be from 1",
        "chaos etcd lose-data --nodes client-0 | client-0",
        "chaos etcd compact --revision 99999 | future revision",
        "chaos etcd snapshot-restore --file none.db | no snapshot was saved as none.db",
        "etcdctl snapshot save a.db | must be requested to one selected node",
        "etcdctl snapshot status a.db | no such file",
        "etcdctl compaction x | invalid syntax",
        "etcdctl alarm raise | unknown command",
        "etcdutl version | ships with etcd 3.5",
      })
  void badInputIsExplained(String line, String message) {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      assertThat(shell.type(line)).contains(message);
    }
  }

  @Test
  void modelOneRejectsTheSettingsAndCommandsOfTheBackend() {
    String scenario = "name: a\nduration: 1m\nmodel: 1\ntopology: { nodes: [{ role: etcd }] }\n";

    assertThat(TestScenarios.problems(scenario + SMALL))
        .singleElement()
        .asString()
        .contains("raftOnly");
    assertThat(
            TestScenarios.problems(scenario + "timeline: [{ at: 1s, fault: chaos etcd defrag }]"))
        .singleElement()
        .asString()
        .contains("raftOnly");
  }
}
