package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The quorum store can be diagnosed and repaired with nodetool and kubectl. */
class NodetoolIT {

  private static final String CLUSTER =
      """
      name: ring
      duration: 10m
      topology:
        nodes:
          - { role: store, count: 4, version: v2.1.0 }
          - { role: client }
      store: { keyspaces: [{ name: carts, versioning: vector-clock }] }
      workloads:
        - { name: carts, target: store, open: { rate: 2/s }, keys: { keyspace: carts, count: 10 }, mix: { quorum: 1, write: 1 } }
      timeline:
      """;

  @Test
  void aPartitionShowsAsDownAndFailsARepairUntilItEnds() {
    try (SingleUserShell desk =
        at(30, "{ at: 2s, for: 30s, fault: chaos network partition --nodes store-3 }")) {
      assertThat(nodetool(desk, "status -r"))
          .containsPattern("DN +store-3")
          .containsPattern("UN +store-1");
      assertThat(desk.type("nodetool -h store-0 repair carts").exitCode()).isEqualTo(2);
      desk.type("sleep 8");

      assertThat(nodetool(desk, "repair -pr carts")).contains("Repair completed successfully");
      assertThat(nodetool(desk, "repair nosuch")).contains("Keyspace [nosuch] does not exist");
      assertThat(nodetool(desk, "tpstats")).containsPattern("MutationStage +0 +0 +[1-9]");
      assertThat(nodetool(desk, "proxyhistograms")).containsPattern("99% +[1-9]");
      assertThat(nodetool(desk, "snapshot")).contains("not supported");
    }
  }

  @Test
  void eachCompactionSettingIsRestoredByItsOwnCommand() {
    try (SingleUserShell desk =
        at(
            10,
            "{ at: 1s, fault: chaos store disable-compaction --nodes store-0 }",
            "{ at: 1s, fault: chaos store throttle-compaction --throughput 512KiB --nodes store-0 }")) {
      assertThat(nodetool(desk, "statusautocompaction")).isEqualTo("not running");
      nodetool(desk, "enableautocompaction");
      assertThat(nodetool(desk, "statusautocompaction")).isEqualTo("running");
      assertThat(nodetool(desk, "getcompactionthroughput")).endsWith(": 0.5 MB/s");
      nodetool(desk, "setcompactionthroughput 128");
      assertThat(nodetool(desk, "getcompactionthroughput")).endsWith(": 128 MB/s");

      nodetool(desk, "flush; sleep 10; nodetool -h store-0 flush");
      assertThat(nodetool(desk, "tablestats")).contains("SSTable count: 2");
      nodetool(desk, "compact");
      assertThat(nodetool(desk, "tablestats carts.data")).contains("SSTable count: 1");
    }
  }

  @Test
  void aDrainAndOtherSettingsLastUntilARestart() {
    try (SingleUserShell desk = at(5, "{ at: 9m, fault: chaos clear }")) {
      nodetool(
          desk,
          "disablehandoff; nodetool -h store-0 settimeout write 7000; nodetool -h store-0 drain; sleep 25");
      assertThat(nodetool(desk, "statushandoff")).endsWith("not running");
      assertThat(nodetool(desk, "gettimeout write")).endsWith(" 7000 ms");
      assertThat(nodetool(desk, "netstats")).startsWith("Mode: DRAINED");
      assertThat(desk.type("nodetool -h store-1 status -r").text()).containsPattern("DN +store-0");

      desk.type("kubectl delete pod store-0; sleep 10");

      assertThat(nodetool(desk, "statushandoff")).endsWith("is running");
      assertThat(desk.type("nodetool -h store-1 status").text()).doesNotContain("DN");
    }
  }

  @Test
  void aCorruptNodeIsQuarantinedAndRebuilt() {
    try (SingleUserShell desk =
        at(10, "{ at: 9s, fault: chaos node lie --nodes store-1 --probability 1% }")) {
      assertThat(desk.type("kubectl drain store-1").text()).contains("drained");
      assertThat(nodetool(desk, "status -r")).containsPattern("DL +store-1");
      desk.type("kubectl delete pvc data-store-1");
      assertThat(desk.type("kubectl get pvc data-store-1").text()).contains("Terminating");
      desk.type("kubectl delete pod store-1; sleep 5");
      assertThat(desk.type("kubectl get pvc data-store-1").text()).contains("Bound");
      assertThat(desk.type("nodetool -h store-1 tablestats").text())
          .contains("Memtable data size: 0\n");

      assertThat(desk.type("kubectl uncordon store-1; sleep 5; nodetool -h store-1 repair").text())
          .contains("completed successfully");

      assertThat(nodetool(desk, "status -r")).containsPattern("UN +store-1");
      assertThat(desk.type("nodetool -h store-1 tablestats").text())
          .doesNotContain("Memtable data size: 0\n");
    }
  }

  @Test
  void aMixedVersionIsRolledBack() {
    try (SingleUserShell desk = at(10, "{ at: 2s, fault: chaos deploy --version mixed }")) {
      assertThat(nodetool(desk, "describecluster")).contains("2.1.0: [", "2.2.0: [");

      assertThat(
              desk.type("kubectl rollout undo sts/store && kubectl rollout status sts/store")
                  .text())
          .contains("roll out complete");

      assertThat(nodetool(desk, "describecluster")).doesNotContain("2.2.0");
      assertThat(desk.type("kubectl rollout history sts/store").text())
          .containsPattern("2 +image \\S+v2.2.0\n3 +image \\S+v2.1.0");
    }
  }

  private static String nodetool(SingleUserShell desk, String command) {
    return desk.type("nodetool -h store-0 " + command).text().strip();
  }

  private static SingleUserShell at(int seconds, String... timeline) {
    String scenario = CLUSTER + "  - " + String.join("\n  - ", timeline) + "\n";
    return new SingleUserShell(
        RunRequest.of(TestScenarios.read(scenario), 1),
        seconds * SimTime.SECOND,
        List.of(),
        RunListener.NONE);
  }
}
