package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.StoreSettings.Versioning;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Terminal;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of {@code like: cassandra}, each beside what the default store does. */
class LikeCassandraIT {

  private static final String STORE =
      """
      topology: { nodes: [{ role: store, count: %d }, { role: client }] }
      store: { like: %s, repair: { antiEntropy: 0s } }
      workloads:
        - { name: w, target: store, open: { rate: 4/s }, keys: { count: 100000 }, mix: { write: 1 }, stop: 15s }
      """;
  private static final String WIPE =
      "ssh store-2 'sudo systemctl stop store; sudo rm -rf /var/lib/store/*';";
  private static final String REPLACE =
      "ssh store-2 'echo -Dcassandra.replace_address_first_boot=store-2 | sudo tee -a /etc/cassandra/jvm-server.options';";
  private static final String START = "ssh store-2 sudo systemctl start store;";

  @Test
  void theSettingSuppliesTheKeysThatTheFileOmits() {
    StoreSettings store =
        settings(
            "{ keyspaces: [{ name: a }, { name: b, versioning: hlc }], repair: { gcGrace: 1h }, like: cassandra }");

    assertThat(store.keyspaces())
        .map(StoreSettings.Keyspace::versioning)
        .containsExactly(Versioning.LAST_WRITE_WINS, Versioning.HLC);
    assertThat(store.repair().antiEntropy()).isZero();
    assertThat(store.repair().gcGrace()).hasHours(1);
    assertThat(store.commitLog().periodic()).isTrue();
    assertThat(store.byzantine().detect()).isFalse();
    assertThat(store.clientFailover()).isTrue();
    assertThat(store.clientTimestamps()).isTrue();
    assertThat(settings("{ like: cassandra, clientTimestamps: false }").clientTimestamps())
        .isFalse();
    assertThat(settings("{ like: dynamo }")).isEqualTo(StoreSettings.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource({
    "cassandra, sudo systemctl stop store, DN",
    "cassandra, nodetool drain, DN",
    "dynamo, sudo systemctl stop store, UN"
  })
  void aNodeAnnouncesItsShutdown(String like, String command, String state) {
    try (Terminal shell = terminal(3, like)) {
      shell.type("ssh store-2 " + command + "; sleep 5");

      assertThat(stateOfNodeTwo(shell)).isEqualTo(state);
    }
  }

  @ParameterizedTest
  @CsvSource({"cassandra, DN", "dynamo, UN"})
  void aNodeWithoutItsDataDoesNotStart(String like, String state) {
    try (Terminal shell = terminal(3, like)) {
      shell.type(WIPE + START + "sleep 5");

      assertThat(stateOfNodeTwo(shell)).isEqualTo(state);
      assertThat(
              shell
                  .text("ssh store-2 journalctl -u store")
                  .contains("already exists, cancelling join"))
          .isEqualTo(state.equals("DN"));
    }
  }

  @ParameterizedTest
  @CsvSource({"cassandra, false", "dynamo, false", "cassandra, true"})
  void aReplacementServesOnlyOnceItHasItsRows(String like, boolean getsNewVolume) {
    try (Terminal shell = terminal(3, like)) {
      shell.type(
          (getsNewVolume
                  ? "chaos store delete-volume --nodes store-2; ssh store-2 sudo systemctl restart store;"
                  : WIPE + REPLACE + START)
              + "sleep 25");
      assertThat(stateOfNodeTwo(shell)).isEqualTo("DN");
      assertThat(shell.text("nodetool -h store-2 netstats")).startsWith("Mode: JOINING");

      shell.type("sleep 20");
      assertThat(stateOfNodeTwo(shell)).isEqualTo("UN");
      assertThat(shell.text("nodetool -h store-2 repair --full")).contains("0 rows received");

      shell.type("ssh store-2 sudo systemctl restart store; sleep 10");
      assertThat(shell.text("nodetool -h store-2 statusbinary").strip()).isEqualTo("running");
    }
  }

  @Test
  void aReplacementWithoutASourceExits() {
    try (Terminal shell = terminal(3, "cassandra")) {
      shell.type(WIPE + REPLACE + "chaos node crash --nodes store-0,store-1;" + START + "sleep 40");

      assertThat(shell.text("ssh store-2 journalctl -u store"))
          .contains("cannot join the ring, because streaming has failed");
    }
  }

  @Test
  void otherOptionsAreRefused() {
    try (Terminal shell = terminal(3, "cassandra")) {
      assertThat(shell.text(REPLACE.replace("=store-2", "=store-1")))
          .contains("the only option is -Dcassandra.replace_address_first_boot=store-2");
    }
  }

  @ParameterizedTest
  @CsvSource({"cassandra, running, 64", "dynamo, not running, 1"})
  void aRestartEndsTheCompactionSettingsOfNodetool(String like, String state, String throughput) {
    try (Terminal shell = terminal(3, like)) {
      shell.type(
          "ssh store-2 'nodetool disableautocompaction; nodetool setcompactionthroughput 1; sudo systemctl restart store; sleep 10'");

      assertThat(shell.text("nodetool -h store-2 statusautocompaction").strip()).isEqualTo(state);
      assertThat(
              shell.text(
                  "ssh store-2 'nodetool enableautocompaction; nodetool getcompactionthroughput'"))
          .contains(": " + throughput + " MB/s");
    }
  }

  @Test
  void decommissionLeavesTheRingUnlessReplicasWouldBeMissing() {
    try (Terminal shell = terminal(4, "cassandra")) {
      assertThat(shell.type("nodetool -h store-3 decommission")).isEqualTo(ShellAnswer.NOTHING);
      shell.type("sleep 30");

      assertThat(shell.text("promql 'cassandra_up_endpoint_count{instance=~\"store-0.*\"}'"))
          .contains("=> 3");
      assertThat(shell.text("nodetool -h store-0 repair --full"))
          .contains("0 rows received, 0 sent");
      assertThat(shell.text("nodetool -h store-2 decommission")).contains("(RF = 3, N = 3)");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chaos node crash --nodes store-3; sleep 30 | store-3 is down, so replicas may lack rows; run nodetool repair when it is back",
        "chaos node crash --nodes store-3 | store-3 is down, so replicas may lack rows; run nodetool repair when it is back",
        "for n in 1 2; do ssh store-3 sudo iptables -A INPUT -s store-$n -j DROP; done | did not respond, so replicas may lack rows; run nodetool repair"
      })
  void aRemovalSaysWhyItCouldNotCopyAllRows(String fault, String message) {
    try (Terminal shell = terminal(5, "cassandra")) {
      shell.type("ssh store-4 sudo systemctl stop store; sleep 5;" + fault);

      assertThat(
              shell.text(
                  "nodetool -h store-0 removenode "
                      + NodetoolSession.hostId(new NodeId(4, "store-4"))))
          .contains(message);
    }
  }

  @Test
  void aRemovalNamesANodeThatCrashedTooRecentlyToBeSuspected() {
    // The terminal opens at 20 s, so the removal lasts from 80.0 s to 80.2 s.
    String timeline =
        """
        timeline:
          - { at: 1s, fault: chaos node crash --nodes store-4 }
          - { at: 80150ms, fault: chaos node crash --nodes store-3 }
        """;
    try (Terminal shell = new Terminal(STORE.formatted(5, "cassandra") + timeline)) {
      String hostId = NodetoolSession.hostId(new NodeId(4, "store-4"));

      assertThat(shell.text("sleep 60; nodetool -h store-0 removenode " + hostId))
          .contains("store-3 did not confirm the removal, so replicas may lack rows");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true, client-0, true",
    "true, store-0, false",
    "false, client-0, false",
    "false, store-0, true"
  })
  void onlyTheClockThatStampsAWriteCanLoseIt(
      boolean clientTimestamps, String ahead, boolean losesWrites) {
    String keys =
        """
        topology: { nodes: [{ role: store, count: 3 }, { role: client, count: 2 }] }
        store: { like: cassandra, clientTimestamps: %b }
        clocks: { byNode: { %s: { offset: 1h, ntp: { enabled: false } } } }
        workloads: [{ name: w, target: store, open: { rate: 2/s }, keys: { count: 1 }, mix: { write: 1 } }]
        """;
    try (Terminal shell = new Terminal(keys.formatted(clientTimestamps, ahead))) {
      assertThat(
              shell
                  .text("for n in 0 1 2; do ssh store-$n journalctl -u store; done")
                  .contains("conflicting versions"))
          .isEqualTo(losesWrites);
    }
  }

  private static Terminal terminal(int nodes, String like) {
    return new Terminal(STORE.formatted(nodes, like));
  }

  private static String stateOfNodeTwo(Terminal shell) {
    return shell.text("nodetool -h store-0 status -r | grep store-2").substring(0, 2);
  }

  private static StoreSettings settings(String store) {
    return TestScenarios.read(
            "name: t\nduration: 1m\ntopology: { nodes: [{ role: store, count: 3 }] }\nstore: "
                + store)
        .machinery()
        .store();
  }
}
