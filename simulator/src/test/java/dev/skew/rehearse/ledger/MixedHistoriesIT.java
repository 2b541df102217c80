package dev.skew.rehearse.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Chains of forced promotions, in which MySQL servers apply one branch on top of another. */
class MixedHistoriesIT {

  /** The value from mysql-2 is never lost, because mysql-0 comes back with a newer one. */
  @Test
  void aReturnedWriteIsLostAgainUnderAValueThatWasWrittenWhileItWasLost() {
    InspectedRun.Findings found =
        run(
            12,
            """
            3158 network partition --duration 2000ms --nodes mysql-2
            4658 replication promote --force --node mysql-2
            4758 firewall add --chain input --source web-0 --nodes mysql-0
            5258 replication follow --force --nodes mysql-1 --source mysql-2
            7180 network partition --duration 4000ms --nodes mysql-1
            7681 replication follow --force --nodes mysql-2 --source mysql-0
            8181 replication promote --force --node mysql-1
            """);

    assertThat(found.lost()).anyMatch(write -> write.startsWith("app/1 by web-1 from 3775"));
  }

  @Test
  void aReturnedWriteIsKeptUnderAValueFromAPrimaryThatHadIt() {
    InspectedRun.Findings found =
        run(
            8,
            """
            3309 replication promote --force --node mysql-2
            3911 replication follow --force --nodes mysql-1 --source mysql-2
            5278 network partition --duration 1000ms --nodes mysql-2
            5506 replication promote --force --node mysql-0
            6019 replication follow --force --nodes mysql-2 --source mysql-0
            6991 network partition --duration 1000ms --nodes mysql-2
            7231 replication promote --force --node mysql-1
            8018 replication follow --force --nodes mysql-0 --source mysql-1
            8334 replication promote --force --node mysql-0
            """);

    assertThat(found.everLost()).anyMatch(write -> write.startsWith("app/4 by web-1 from 3942"));
    assertThat(found.lost()).noneMatch(write -> write.startsWith("app/4 by web-1 from 3942"));
  }

  /** mysql-0 gets the writes of mysql-2 from mysql-1, which also has all of its own. */
  @Test
  void aSourceWithBothBranchesOverwritesTheLostWritesOfItsReplica() {
    InspectedRun.Findings found =
        run(
            8,
            """
            3252 network partition --duration 1000ms --nodes mysql-2
            3394 replication promote --force --node mysql-2
            4168 replication follow --force --nodes mysql-0 --source mysql-2
            5154 replication promote --force --node mysql-1
            5600 replication follow --force --nodes mysql-2 --source mysql-1
            7632 replication promote --force --node mysql-0
            """);

    assertThat(found.lost()).anyMatch(write -> write.startsWith("app/1 by web-0 from 3884"));
  }

  @Test
  void theReplicaOfAMixedReplicaIsMixedToo() {
    InspectedRun.Findings found =
        run(
            8,
            """
            2222 network partition --duration 1000ms --nodes mysql-0
            2321 replication promote --force --node mysql-0
            3662 replication promote --force --node mysql-1
            4346 replication promote --force --node mysql-0
            4697 replication follow --force --nodes mysql-1 --source mysql-0
            5245 replication promote --force --node mysql-2
            """);

    assertThat(found.lost()).anyMatch(write -> write.startsWith("app/1 by web-0 from 3891"));
  }

  /**
   * Runs a scenario, on which the ledger and the naive checker must agree.
   *
   * @param commands on each line, a time in milliseconds and a command
   */
  private static InspectedRun.Findings run(int requestsPerSecond, String commands) {
    String timeline =
        commands
            .lines()
            .map(line -> line.replaceFirst("(\\d+) (.*)", "  - { at: $1ms, fault: chaos $2 }\n"))
            .collect(Collectors.joining());
    String scenario =
        """
        name: case
        duration: 10s
        topology: { nodes: [{ role: mysql, count: 3 }, { role: client, count: 2 }, { role: service, service: web, count: 2 }] }
        links: { default: { latency: 1ms } }
        replication: { heartbeat: 1s, netTimeout: 3s, connectRetry: 1s, takeoverTimeout: 5s, server: { semiSync: false } }
        services:
          graph: [{ name: web, endpoints: [{ name: POST /, calls: [mysql] }, { name: GET /, calls: [mysql] }] }]
        workloads: [{ name: users, target: services, open: { rate: %d/s }, keys: { count: 5 } }]
        timeline:
        %s
        %s
        """
            .formatted(requestsPerSecond, timeline, RandomScenario.expectations());

    InspectedRun run = InspectedRun.of(Store.MYSQL, scenario);

    assertThat(run.ledger()).isEqualTo(run.naive());
    return run.ledger();
  }
}
