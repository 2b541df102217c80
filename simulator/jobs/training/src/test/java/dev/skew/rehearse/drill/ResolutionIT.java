package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.DrillOutcomeIT.ETCD;
import static dev.skew.rehearse.drill.DrillOutcomeIT.MYSQL;
import static dev.skew.rehearse.drill.DrillOutcomeIT.at30s;
import static dev.skew.rehearse.drill.DrillOutcomeIT.outcome;
import static dev.skew.rehearse.drill.DrillOutcomeIT.play;
import static dev.skew.rehearse.drill.DrillOutcomeIT.resolution;
import static dev.skew.rehearse.drill.DrillOutcomeIT.scoreAfter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Soak;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * For each mechanism, a partial repair leaves a drill unresolved and the full repair resolves it.
 */
@Tag(Soak.LONG)
class ResolutionIT {

  private static final Map<String, String> CLUSTERS =
      Map.of(
          "etcd",
          ETCD,
          "mysql",
          MYSQL,
          "time",
          ETCD + "clocks: { default: { ntp: { daemon: chrony, servers: [{ name: ntp-1 }] } } }\n",
          "store",
          """
          name: ring
          duration: 5m
          topology:
            nodes:
              - { role: store, count: 4 }
              - { role: client }
          workloads:
            - { name: carts, target: store, open: { rate: 5/s }, keys: { count: 20 }, mix: { quorum: 1, write: 1 } }
          """,
          "service",
          """
          name: shop
          duration: 5m
          topology:
            nodes:
              - { role: service, service: api }
              - { role: service, service: database }
              - { role: client }
          services:
            graph: [{ name: api }, { name: database, work: 50ms }]
            edges: [{ from: api, to: database, timeout: 200ms }]
          workloads:
            - { name: shop, target: services, open: { rate: 5/s }, mix: { read: 1 } }
          """);

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd    | host memory-leak --process server --rate 1MiB/s --nodes etcd-1 | memory etcd-1           | unit restart --nodes etcd-1                       | still in force on etcd-1          | escalate --team application --nodes etcd-1 --evidence memory
          etcd    | host log-growth --rate 1MiB/s --nodes etcd-1                   | disk etcd-1             | host stop --process audit-agent --nodes etcd-1    | still in force on etcd-1          | host remove --path /var/log/audit-agent.log --nodes etcd-1
          etcd    | etcd runaway-writer --rate 64MiB                               | nospace etcd            | etcd stop-clients                                 | NOSPACE alarm                     | etcd compact; etcd defrag; etcd disarm
          etcd    | etcd expire-certificate --nodes etcd-1                         | certificate etcd-1      | unit restart --nodes etcd-1                       | still in force on etcd-1          | etcd renew-certificate --nodes etcd-1
          etcd    | etcd lose-data --nodes etcd-1                                  | lost-data etcd-1        | raft remove-member --node etcd-1                  | 2 of its 3 voting members         | raft add-member --node etcd-3
          etcd    | time ntp --state off --nodes etcd-1                            | clock etcd-1            | ssh etcd-1 sudo ntpdate -b pool.ntp.org           | time daemon of etcd-1             | ssh etcd-1 sudo systemctl start ntp
          time    | time source --name ntp-1 --state wrong --error +30s            | clock etcd-0,etcd-1,etcd-2 | time add-source --name pool.ntp.org               | still in force on etcd-0          | time remove-source --name ntp-1; time restart --nodes all
          mysql   | node crash --kind kill --nodes mysql-0                         | crash mysql-0           | replication promote --node mysql-1 --force        | mysql-0 is not running            | writes freeze; unit start --nodes mysql-0; replication add-replica --node mysql-0 --recovery clone; writes resume
          mysql   | mysql connection-leak --nodes mysql-0                          | connection-leak mysql-0 | mysql kill --user reports --nodes mysql-0         | still in force on mysql-0         | mysql lock-account --user reports --nodes mysql-0; mysql kill --user reports --nodes mysql-0
          mysql   | replication stop --nodes mysql-2                               | lag mysql-2             | replication read-only --nodes mysql-0             | mysql-0, is read-only             | replication start --nodes mysql-2; replication read-only --off --nodes mysql-0
          mysql   | mysql set-global --variable binlog_expire_logs_seconds --value 0 --nodes mysql-0 | disk mysql-0 | mysql purge-binlogs --older-than 10s --nodes mysql-0 | never purges its binary logs | mysql set-global --variable binlog_expire_logs_seconds --value 60 --nodes mysql-0
          mysql   | mysql metadata-lock --nodes mysql-0                            | metadata-lock mysql-0   | mysql kill --user app --nodes mysql-0             | wait for a metadata lock          | mysql kill --user batch --nodes mysql-0
          mysql   | mysql errant-write --op insert --key stray --nodes mysql-2     | errant-write mysql-2    | mysql commit-empty --gtid mysql-2:1 --nodes mysql-0 | mysql-2 has diverged            | replication rebuild --nodes mysql-2
          store   | store disable-compaction --nodes store-1                       | compaction store-1      | node quarantine --node store-1                    | store-1 is still quarantined      | node quarantine --node store-1 --lift; store resume-compaction; store repair
          service | service slow --service database --factor 6 --waiting                     | slow-service database   | service shed --by codel                           | load shedding is still on         | service patience --factor 4; service shed --by none
          """)
  void onlyTheWholeRepairResolves(
      String cluster,
      String fault,
      String claim,
      String partialRepair,
      String remaining,
      String repair)
      throws Exception {
    String scenario = at30s(CLUSTERS.getOrDefault(cluster, ""), "chaos " + fault);
    String script = "60s claim " + claim + "\n" + lines(80, partialRepair);

    assertThat(outcome(scoreAfter(2, scenario, script)).remaining())
        .anyMatch(each -> each.contains(remaining));

    if (cluster.equals("etcd") && !Soak.ENABLED) {
      return; // DrillOutcomeIT covers the etcd repairs
    }
    assertGold(play(scenario, script + lines(120, repair)));
  }

  @ParameterizedTest(name = "{1}: {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd    | network partition --nodes etcd-1                             | partition etcd-1        | ssh etcd-1 sudo iptables -I INPUT -j ACCEPT; ssh etcd-1 sudo iptables -I OUTPUT -j ACCEPT
          etcd    | network partition --cause qdisc --nodes etcd-1               | packet-loss etcd-1      | ssh etcd-1 sudo tc qdisc del dev eth0 root
          etcd    | etcd runaway-writer --rate 1MiB                              | nospace etcd-2          | escalate --team application --nodes etcd-0 --evidence quota
          time    | time source --name ntp-1 --state wrong --error +30s          | clock etcd-0,etcd-1,etcd-2 | time add-source --name ntp-2; time add-source --name ntp-3; time restart --nodes all
          mysql   | mysql connection-leak --nodes mysql-1                        | connection-leak mysql-1 | escalate --team application --nodes mysql-1 --evidence connections
          store   | time jump --by +2h --nodes store-1                           | clock store-1           | ssh store-1 sudo systemctl restart ntp; unit restart --nodes store-1
          service | service release --service database --version v2.0.0 --slow 9 --waiting | slow-service database   | escalate --team application --nodes database-0 --evidence latency
          """)
  void anotherValidRouteWinsGold(String cluster, String fault, String claim, String repair)
      throws Exception {
    String scenario = at30s(CLUSTERS.getOrDefault(cluster, ""), "chaos " + fault);

    assertGold(play(scenario, "35s claim " + claim + "\n" + lines(40, repair)));
  }

  @Test
  void removingADeadStoreNodeResolvesItsLoss() throws Exception {
    String scenario =
        """
        name: dead-store
        duration: 2m
        topology:
          nodes: [{ role: store, count: 5 }, { role: client }]
        workloads:
          - { name: w, target: store, open: { rate: 2/s }, mix: { write: 1 }, start: 5s }
        timeline:
          - { at: 30s, fault: chaos node crash --kind power --nodes store-4 }
        """;
    String claim = "1m50s claim crash store-4\n";
    String removal =
        "2m10s nodetool -h store-0 removenode $(nodetool -h store-0 status | awk '/^DN/{print $(NF-1)}')";

    assertGold(play(scenario, claim + removal));
    assertThat(outcome(scoreAfter(3, scenario, claim)).remaining())
        .contains("store-4 is powered off");
  }

  @Test
  void aFormerPrimaryThatWouldRestartWritableIsNotRecovered() throws Exception {
    String scenario = at30s(MYSQL, "chaos node crash --kind kill --nodes mysql-0");
    String script =
        """
        35s mysql -h mysql-1 -e 'STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF'
        36s mysql -h mysql-2 -e "STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'mysql-1'; START REPLICA"
        38s chaos unit start --nodes mysql-0
        50s mysql -h mysql-0 -e 'SET GLOBAL super_read_only = ON'
        51s chaos mysql change-source --source mysql-1 --user repl --password set --auto-position on --nodes mysql-0
        52s mysql -h mysql-0 -e 'START REPLICA'
        """;

    assertThat(outcome(scoreAfter(2, scenario, script)).remaining())
        .containsExactly("mysql-0 would accept writes after a restart: read_only is not persisted");
  }

  @Test
  void aSemisynchronousPrimaryThatCommitsAloneIsNotRecovered() throws Exception {
    String scenario =
        at30s(
            MYSQL + "replication: { server: { semiSync: true } }\n",
            "chaos replication stop --nodes mysql-2");
    String script =
        """
        35s mysql -h mysql-0 -e 'SET GLOBAL rpl_semi_sync_source_enabled = OFF'
        40s mysql -h mysql-2 -e 'START REPLICA'
        """;
    String enable = "50s mysql -h mysql-0 -e 'SET GLOBAL rpl_semi_sync_source_enabled = ON'";

    assertThat(outcome(scoreAfter(2, scenario, script)).remaining())
        .containsExactly("semisynchronous replication is off on mysql-0");
    assertThat(outcome(scoreAfter(2, scenario, script + enable)).remaining()).isEmpty();
  }

  private static void assertGold(PlayedDrill drill) {
    assertThat(drill.answers()).allMatch(each -> each.answer().exitCode() == 0);
    assertThat(drill.score().earned())
        .isNotEmpty()
        .allMatch(each -> each.mark().medal() == Medal.GOLD);
  }

  private static String lines(int firstSecond, String steps) {
    StringBuilder script = new StringBuilder();
    int second = firstSecond;
    for (String step : steps.split("; ", -1)) {
      script
          .append(second)
          .append(step.startsWith("ssh ") ? "s " : "s chaos ")
          .append(step)
          .append('\n');
      second += 15;
    }
    return script.toString();
  }

  @Test
  void writesThatOnlyTheDeadPrimaryHadDoNotCount() throws Exception {
    String scenario =
        at30s(MYSQL, "chaos network partition --nodes mysql-0 --peers mysql-1,mysql-2")
            + "  - { at: 35s, fault: chaos node crash --nodes mysql-0 }\n";

    Score score = scoreAfter(2, scenario, "50s chaos replication promote --node mysql-1 --force");

    assertThat(score.dataLoss().orElseThrow().evidence())
        .contains("only on failed or replaced servers");
    assertThat(score.dataLoss().orElseThrow().medal()).isEqualTo(Medal.GOLD);
  }

  @Test
  void writesToASecondPrimaryCountOnlyIfTheRespondersMadeIt() throws Exception {
    String split = at30s(MYSQL, "chaos network partition --nodes mysql-0 --peers mysql-1,mysql-2");
    String promote = "chaos replication promote --node mysql-1 --force";
    String fence = "70s chaos replication read-only --nodes mysql-0";

    Score inherited = scoreAfter(2, split + "  - { at: 45s, fault: " + promote + " }\n", fence);
    Score caused = scoreAfter(2, split, "45s " + promote + "\n" + fence);

    assertThat(inherited.dataLoss().orElseThrow().evidence()).contains("none counts against you");
    assertThat(inherited.dataLoss().orElseThrow().medal()).isEqualTo(Medal.GOLD);
    assertThat(caused.dataLoss().orElseThrow().medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  void promotingAStaleReplicaLosesWritesEvenIfTheyAreOverwritten() throws Exception {
    String scenario =
        at30s(MYSQL, "chaos replication stop --thread io --nodes mysql-2")
            + "  - { at: 50s, fault: chaos node crash --nodes mysql-0 }\n";

    Score score = scoreAfter(4, scenario, "60s chaos replication promote --node mysql-2 --force");

    assertThat(outcome(score).harm().lostWrites()).isGreaterThan(30);
    assertThat(score.dataLoss().orElseThrow().medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  void documentedRecoveryFromQuorumLossWinsGold() throws Exception {
    String scenario =
        at30s(
            ETCD.replace("count: 1, spare", "count: 2, spare"),
            "chaos node crash --nodes etcd-1,etcd-2");

    Score score =
        play(
                scenario,
                """
                50s claim crash etcd-1,etcd-2
                65s chaos etcd force-new-cluster --node etcd-0
                80s chaos raft add-member --node etcd-3
                95s chaos raft add-member --node etcd-4
                """)
            .score();

    assertThat(score.earned()).isNotEmpty().allMatch(each -> each.mark().medal() == Medal.GOLD);
  }

  @Test
  void restoringASnapshotLosesGoldOnlyIfAMemberHadNewerData() throws Exception {
    String backup = at30s(ETCD, "chaos etcd snapshot-save");
    String restore = "90s chaos etcd snapshot-restore --nodes etcd-0,etcd-1,etcd-2";
    String lose = "  - { at: 60s, fault: \"chaos etcd lose-data --nodes etcd-0,etcd-1%s\" }\n";

    Score forced = play(backup + lose.formatted(",etcd-2"), restore).score();
    Score careless = play(backup + lose.formatted(""), restore).score();

    assertThat(resolution(forced)).isEqualTo(Medal.GOLD);
    assertThat(forced.dataLoss().orElseThrow().medal()).isEqualTo(Medal.GOLD);
    assertThat(forced.dataLoss().orElseThrow().evidence())
        .contains("only on failed or replaced servers");
    assertThat(careless.dataLoss().orElseThrow().medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  void forceNewClusterLeftInTheFileIsNotARecovery() throws Exception {
    String file =
        "ETCD_DATA_DIR=/var/lib/etcd%0AETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380%0A"
            + "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379%0AETCD_ADVERTISE_CLIENT_URLS=http://etcd-2:2379%0A";
    String scenario = at30s(ETCD, "chaos node crash --kind kill --nodes etcd-2");
    String repair =
        "40s chaos unit start --nodes etcd-2\n41s chaos host write-file --nodes etcd-2 --path /etc/default/etcd --text "
            + file;

    assertThat(resolution(play(scenario, repair).score())).isEqualTo(Medal.GOLD);
    assertThat(resolution(play(scenario, repair + "ETCD_FORCE_NEW_CLUSTER=true").score()))
        .isEqualTo(Medal.FAIL);
  }

  @Test
  void writesOnServersThatTheResponderStoppedCount() throws Exception {
    Score score =
        scoreAfter(
            2,
            at30s(ETCD, "chaos node pause --nodes etcd-1"),
            """
            40s chaos etcd snapshot-save
            60s chaos unit stop --nodes etcd-0,etcd-1,etcd-2
            70s chaos etcd snapshot-restore --nodes etcd-0,etcd-1,etcd-2
            """);

    assertThat(score.dataLoss().orElseThrow().medal()).isEqualTo(Medal.FAIL);
    assertThat(score.dataLoss().orElseThrow().evidence()).doesNotContain("not counted");
  }

  @Test
  void aResponderMustRemoveTheirOwnRule() throws Exception {
    Score score =
        scoreAfter(
            2,
            at30s(ETCD, "chaos node pause --nodes etcd-1"),
            """
            40s ssh etcd-1 sudo iptables -A INPUT -m statistic --mode random --probability 0.001 -j DROP
            50s chaos unit restart --nodes etcd-1
            """);

    assertThat(resolution(score)).isEqualTo(Medal.FAIL);
    assertThat(outcome(score).remaining()).anyMatch(each -> each.contains("was not undone"));
  }
}
