package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.scenario.ReplicationSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.Workload;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Parsing and validation of a scenario's replication settings. */
class ReplicationTableIT {

  private static final String HEAD =
      """
      name: replicas
      duration: 1m
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      """;

  @Test
  void omittedSettingsHaveMysqlDefaults() throws ScenarioException {
    Scenario scenario = read("replication: { retention: 1h, heartbeat: 2s, netTimeout: 5s }\n");

    ReplicationSettings settings = scenario.machinery().replication();
    assertThat(settings.retention()).isEqualTo(Duration.ofHours(1));
    assertThat(settings.connectRetry()).isEqualTo(Duration.ofSeconds(60));
    assertThat(settings.fileBytes()).isEqualTo(1L << 30);
    assertThat(settings.autoPosition()).isTrue();
  }

  @Test
  void heartbeatMustBeShorterThanNetTimeout() {
    assertThat(problems("replication: { heartbeat: 60s }\n"))
        .singleElement()
        .asString()
        .contains("replication.heartbeat: must be shorter than netTimeout, 1m");
  }

  @Test
  void replicasRejectQuorumReadsAndCompareAndSet() {
    List<String> problems =
        problems(
            """
            workloads:
              - name: w
                target: replicas
                open: { rate: 1/s }
                mix: { quorum: 1, compareAndSet: 1 }
            """);

    assertThat(problems).hasSize(2);
    assertThat(problems.get(0))
        .contains("target replicas does not support quorum reads; supported read types: one");
    assertThat(problems.get(1))
        .contains("target replicas does not support compareAndSet or transaction");
  }

  @Test
  void waitForPositionRequiresTargetReplicas() {
    List<String> problems =
        problems(
            """
            workloads:
              - name: w
                target: store
                open: { rate: 1/s }
                mix: { one: 1 }
                waitForPosition: true
            """);

    assertThat(problems)
        .anyMatch(each -> each.contains("waitForPosition: is only valid with target replicas"));
    assertThat(problems).anyMatch(each -> each.contains("requires nodes of role store"));
  }

  @Test
  void aRouteOfReplicasMayBeTheLeader() throws ScenarioException {
    Scenario scenario =
        read(
            """
            workloads:
              - { name: w, target: replicas, open: { rate: 1/s }, mix: { one: 1 }, route: leader }
            """);

    assertThat(scenario.workloads().get(0).route().way()).isEqualTo(Workload.Way.LEADER);
    assertThat(scenario.workloads().get(0).waitForPosition()).isFalse();
  }

  private static Scenario read(String rest) throws ScenarioException {
    return ScenarioReader.read("test.yaml", HEAD + rest);
  }

  private static List<String> problems(String rest) {
    return catchThrowableOfType(ScenarioException.class, () -> read(rest)).problems().stream()
        .map(Problem::toString)
        .toList();
  }
}
