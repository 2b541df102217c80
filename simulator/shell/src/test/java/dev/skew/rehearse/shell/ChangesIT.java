package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command that changes something succeeds without an effect, and destructive ones count. */
class ChangesIT {
  private static final Path TABLE = Checkout.testResource("shell/changes.txt");
  private static final Map<String, String> SCENARIOS =
      Map.of(
          "etcd",
          """
          topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
          workloads: [{ name: w, target: consensus, open: { rate: 1/s }, mix: { write: 1 } }]
          clocks: { default: { ntp: { enabled: true } } }
          """,
          "mysql",
          "topology: { nodes: [{ role: mysql, count: 2 }] }",
          "postgres",
          "topology: { nodes: [{ role: postgres, count: 2 }, { role: etcd }] }",
          "store",
          "topology: { nodes: [{ role: store, count: 3 }] }");

  @Test
  void everyToolHasARowOrOnlyReads() throws IOException {
    List<String> words =
        List.of(Files.readString(TABLE).replaceAll("(?m)^#.*", "").split("[\\s']+"));

    assertThat(ToolSpec.all().stream().map(ToolSpec::name).filter(name -> !words.contains(name)))
        .as("tools to add to " + TABLE)
        .isEmpty();
  }

  @Test
  void wipingAStoppedMemberTakesItsOldArchivesAlong() {
    String drill =
        "drill: { level: 1 }\ntimeline: [{ at: 30m, fault: chaos node pause --nodes 1 }]\n";
    try (Terminal terminal = new Terminal(drill + SCENARIOS.get("etcd"))) {
      assertThat(terminal.text("ssh etcd-1 'systemctl stop etcd; ls /var/lib/etcd | wc -l'"))
          .isEqualTo("3\n");

      assertThat(terminal.effect(terminal.type("ssh etcd-1 'rm -rf /var/lib/etcd/*'")))
          .isEqualTo("changes");
      assertThat(terminal.text("ssh etcd-1 ls /var/lib/etcd")).isEmpty();
    }
  }

  @Test
  void deletingAVolumeOfASimulatedClusterIsDamage() {
    String cluster =
        """
        topology: { nodes: [{ role: kubernetes }] }
        kubernetes:
          objects:
            - apiVersion: v1
              kind: PersistentVolumeClaim
              metadata: { name: data }
              spec: { resources: { requests: { storage: 1Gi } } }
        """;
    try (Terminal terminal = new Terminal(cluster)) {
      assertThat(terminal.effect(terminal.type("kubectl delete pvc data --dry-run")))
          .isEqualTo("same");
      assertThat(terminal.effect(terminal.type("kubectl delete pv --all"))).isEqualTo("harms");
      assertThat(terminal.effect(terminal.type("kubectl delete pvc data"))).isEqualTo("damages");
    }
  }

  @Test
  void aRollingRestartNeedsAMachineWithPower() {
    try (Terminal terminal = new Terminal("topology: { nodes: [{ role: etcd }] }")) {
      terminal.type("chaos node crash --nodes etcd-0");

      ShellAnswer answer = terminal.type("kubectl rollout restart statefulset/etcd");

      assertThat(terminal.effect(answer)).isEqualTo("refused");
      assertThat(answer.text()).contains("statefulset.apps/etcd has no pod");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "mysql", "postgres", "store"})
  void eachCommandHasItsEffect(String system) throws IOException {
    List<String> rows =
        Files.readString(TABLE)
            .split("== " + system + "\n", 2)[1]
            .split("\n\n", 2)[0]
            .lines()
            .toList();
    SoftAssertions softly = new SoftAssertions();
    try (Terminal terminal = new Terminal(SCENARIOS.getOrDefault(system, ""))) {
      for (String row : rows) {
        String[] cells = row.split(" \\| (?=(?:[^']*'[^']*')*[^']*$)", 3);
        ShellAnswer answer = terminal.type(cells[1]);
        softly
            .assertThat(terminal.effect(answer))
            .as(row + "\n" + answer.text())
            .isEqualTo(cells[0].replace("local", "same"));
        softly.assertThat(answer.text()).as(row).contains(cells.length > 2 ? cells[2] : "");
      }
    }
    softly.assertAll();
  }
}
