package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.scene.Internals.KeyCopy;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cluster view shows the key that the user has last written, as each node has it. */
class OwnWriteIT {

  private static final String SCENARIO =
      """
      name: own-write
      duration: 5m
      topology: { nodes: [{ role: %s, count: %d }] }
      """;

  @Test
  void eachSideOfAPartitionOfEtcdShowsItsOwnValues() {
    try (SingleUserShell desk = open(SCENARIO.formatted("etcd", 5))) {
      desk.type("chaos raft move-leader --to etcd-0; sleep 2");
      assertThat(inspect(desk, "")).allMatch(each -> each.copy().isEmpty());

      desk.type("etcdctl put color green; sleep 1; chaos network partition --nodes etcd-0,etcd-4");
      assertThat(desk.type("etcdctl --endpoints etcd-0:2379 put color red").err())
          .contains("deadline exceeded");
      desk.type("etcdctl --endpoints etcd-1:2379 put color blue; sleep 1");

      String minority = "color: [green], pending [red]";
      String majority = "color: [blue], pending []";
      assertThat(copies(desk, ""))
          .containsExactly(minority, majority, majority, majority, minority);
      assertThat(loggedValues(desk, 4)).containsExactly("green", "red");
      assertThat(loggedValues(desk, 1)).containsExactly("green", "blue");

      desk.type("chaos network heal; sleep 10");
      assertThat(copies(desk, "")).containsOnly(majority);
      assertThat(loggedValues(desk, 4)).containsExactly("green", "blue");

      desk.type("etcdctl del color; sleep 1");
      assertThat(copies(desk, "")).containsOnly("color: [], pending []");
      assertThat(loggedValues(desk, 4)).containsExactly("blue", "deleted");
    }
  }

  @Test
  void theStoreShowsTheLastWrittenKeyUnlessAnotherIsChosen() {
    String store = "store: { like: cassandra, keyspaces: [{ name: users }] }";
    try (SingleUserShell desk = open(SCENARIO.formatted("store", 3) + store)) {
      desk.type(
          "cqlsh store-0 -e \"UPDATE users.data SET value = 'A' WHERE key = 'alice'\"; sleep 1");
      desk.type("chaos network partition --nodes store-2");
      desk.type(
          "cqlsh store-2 -e \"UPDATE users.data SET value = 'B' WHERE key = 'bob'\"; sleep 1");

      assertThat(inspect(desk, ""))
          .extracting(each -> each.copy().orElseThrow().values())
          .containsExactly(List.of(), List.of(), List.of("B"));
      assertThat(copies(desk, "users:alice")).containsOnly("users:alice: [A], pending []");
    }
  }

  @Test
  void onlyTheNodesThatGetAKeyCountAsItsReplicas() {
    String store = "store: { like: cassandra, keyspaces: [{ name: users, replicas: 3 }] }";
    try (SingleUserShell desk = open(SCENARIO.formatted("store", 5) + store)) {
      desk.type(
          "cqlsh store-0 -e \"UPDATE users.data SET value = 'A' WHERE key = 'alice'\"; sleep 1");

      assertThat(inspect(desk, ""))
          .map(each -> each.copy().orElseThrow())
          .allMatch(copy -> copy.isReplica() == copy.values().contains("A"))
          .filteredOn(Internals.KeyCopy::isReplica)
          .hasSize(3);
    }
  }

  @Test
  void aMysqlReplicaThatIsCutOffLacksTheRow() {
    try (SingleUserShell desk = open(SCENARIO.formatted("mysql", 3))) {
      desk.type("chaos network partition --nodes mysql-2");
      desk.type(
          "ssh mysql-0 sudo mysql <<< \"INSERT INTO app.kv VALUES ('color', 'green')\"; sleep 2");

      String written = "color: [green], pending []";
      assertThat(copies(desk, "")).containsExactly(written, written, "color: [], pending []");
    }
  }

  private static List<String> loggedValues(SingleUserShell desk, int member) {
    return ((Internals.Voter) inspect(desk, "").get(member))
        .writes().stream().map(each -> each.value().orElse("deleted")).toList();
  }

  private static List<String> copies(SingleUserShell desk, String key) {
    return inspect(desk, key).stream().map(each -> describe(each.copy().orElseThrow())).toList();
  }

  private static String describe(KeyCopy copy) {
    return "%s: %s, pending %s".formatted(copy.key(), copy.values(), copy.pending());
  }

  private static List<Internals> inspect(SingleUserShell desk, String key) {
    Premises premises = desk.bastion().site().premises();
    return List.copyOf(ServerGroup.of(premises).get(0).inspect(key, premises.nowNanos()).values());
  }

  private static SingleUserShell open(String scenario) {
    return new SingleUserShell(
        RunRequest.of(TestScenarios.read(scenario), 1),
        10 * SimTime.SECOND,
        List.of(),
        RunListener.NONE);
  }
}
