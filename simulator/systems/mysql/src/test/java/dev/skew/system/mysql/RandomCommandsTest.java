package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Soak;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No combination of faults and statements leaves a connection or a lock wait behind. */
class RandomCommandsTest {

  private static final String SCENARIO =
      """
      name: random
      duration: 100s
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      replication:
        retention: 20s
        fileSize: 4KiB
        connectRetry: 2s
        server: { maxConnections: 20, lockWaitTimeout: 3s, connectionLifetime: 5s, semiSync: true, semiSyncTimeout: 2s }
      workloads:
        - name: rows
          target: replicas
          open: { rate: 10/s }
          keys: { count: 10 }
          mix: { one: 1, write: 2, delete: 1 }
          waitForPosition: true
          stop: 50s
      timeline:
      """;

  private static final List<String> COMMANDS =
      List.of(
          "mysql connection-leak --rate 10/s --duration 5s",
          "mysql long-transaction --rows 50% --duration 8s",
          "mysql kill --user app",
          "mysql kill --user app --query",
          "mysql kill --user repl",
          "mysql kill --user batch",
          "mysql kill --id 7",
          "mysql metadata-lock --duration 6s",
          "mysql alter-table --lock-wait-timeout 2s",
          "mysql errant-write --no-binlog",
          "mysql write --op replace --key stray",
          "mysql delete-heartbeat --server-id 1",
          "mysql commit-empty --gtid mysql-0:150",
          "mysql set-global --variable rpl_semi_sync_source_enabled --value 1",
          "mysql flush-binlogs",
          "mysql purge-binlogs",
          "node crash --duration 1s",
          "node pause --duration 3s",
          "node disk --fault stall --duration 4s",
          "replication start",
          "replication rebuild");

  /** With seed 27, a read times out on a metadata lock and then waits for a stopped applier. */
  static IntStream seeds() {
    return Soak.ENABLED ? IntStream.rangeClosed(1, 60) : IntStream.of(1, 2, 3, 27);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onlyReplicationThreadsRemainOnceClientsHaveStopped(int seed) {
    Random random = new Random(seed);
    StringBuilder scenario = new StringBuilder(SCENARIO);
    for (int second = 2; second < 50; second += 1 + random.nextInt(2)) {
      String command = COMMANDS.get(random.nextInt(COMMANDS.size()));
      scenario.append(
          TestScenarios.entry(second, "chaos " + command + " --nodes mysql-" + random.nextInt(3)));
    }

    ScrapedScenario run = ScrapedScenario.of(scenario.toString());

    assertThat(run.sum("mysql_up", 100)).isEqualTo(3);
    assertThat(run.sum("mysql_global_status_innodb_row_lock_current_waits", 100)).isZero();
    assertThat(run.series("mysql_info_schema_processlist_processes_by_user", 100))
        .map(series -> series.get("mysql_user"))
        .isSubsetOf("repl", "system user", "event_scheduler");
  }
}
