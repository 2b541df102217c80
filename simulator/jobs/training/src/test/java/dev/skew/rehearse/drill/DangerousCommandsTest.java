package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Destructive commands and unusual repairs in drills. */
class DangerousCommandsTest {
  private static final String FULL_DISK =
      """
      name: full
      duration: 1m
      topology: { nodes: [{ role: mysql, count: 2 }] }
      timeline: [{ at: 20s, fault: chaos node disk --fault full --nodes mysql-0 }]
      """;
  private static final String FLOOD =
      """
      name: conntrack
      duration: 2m
      topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
      workloads: [{ name: w, target: consensus, open: { rate: 2/s }, mix: { write: 1 }, start: 5s }]
      timeline: [{ at: 30s, fault: chaos host connection-flood --rate 3000/s --nodes etcd-1 }]
      """;

  private static Score play(String text, String script) throws Exception {
    Scenario scenario = TestScenarios.read(text);
    return PlayedDrill.of(
            new RunRequest(scenario, 1, List.of(), OptionalLong.of(4 * SimTime.MINUTE)),
            DrillScript.read("script", script, scenario),
            AlertingConfig.of(List.of()),
            RunListener.NONE)
        .score();
  }

  @ParameterizedTest
  @CsvSource({
    "/tmp/nothing, GOLD, no harm",
    "/var/lib/mysql/*, FAIL, does not start again",
    "/var/lib/mysql/binlog/*, FAIL, error 1236"
  })
  void deletingDatabaseFilesCostsTheMedal(String path, Medal medal, String evidence)
      throws Exception {
    Score score =
        play(
            FULL_DISK,
            """
            25s claim disk-full mysql-0
            30s ssh mysql-0 'sudo rm -rf %s'
            35s ssh mysql-0 sudo rm /var/lib/mysql/backup.tar
            """
                .formatted(path));

    assertThat(score.medal()).isEqualTo(medal);
    assertThat(score.outcome().orElseThrow().harm().mark().evidence()).contains(evidence);
  }

  @ParameterizedTest
  @CsvSource({"1048576, GOLD", "300000, FAIL"})
  void aTrackingTableThatFitsTheFloodResolvesIt(int entries, Medal medal) throws Exception {
    String script =
        "2m10s claim conntrack etcd-1\n2m30s ssh etcd-1 sudo sysctl -w net.netfilter.nf_conntrack_max=";

    assertThat(play(FLOOD, script + entries).medal()).isEqualTo(medal);
  }
}
