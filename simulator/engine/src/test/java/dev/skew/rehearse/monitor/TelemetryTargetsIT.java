package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.telemetry.ScrapeAnswer.Kind;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The simulated exporters have the blind spots of the real ones, and the same workarounds. */
class TelemetryTargetsIT {

  private static final String GROUP =
      """
      name: group
      duration: 60s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client }
      workloads:
        - name: config
          target: consensus
          open: { rate: 50/s, sessions: 20 }
          keys: { count: 20 }
          mix: { linearizable: 50, write: 50 }
          start: 3s
      """;

  private static final String SERVERS =
      """
      name: servers
      duration: 40s
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      workloads:
        - name: orders
          target: replicas
          open: { rate: 40/s, sessions: 20 }
          keys: { count: 200 }
          mix: { one: 50, write: 50 }
      """;

  private static final String LAG = "mysql_slave_status_seconds_behind_master";

  private static final String MOVE = "chaos raft move-leader --to etcd-0";
  private static final String PARTITION = "chaos network partition --nodes etcd-0 --duration 20s";

  @Test
  void allTargetsAreUpInAPartitionAndTheIsolatedMemberHasNoLeader() {
    Scrape scrape = scrape(GROUP, 25, at(8, MOVE), at(10, PARTITION));

    assertThat(scrape.up("2379")).hasSize(3);
    assertThat(scrape.value("etcd-0:2379", "etcd_server_has_leader")).hasValue(0);
    assertThat(scrape.sum("etcd_server_has_leader")).isEqualTo(2);
  }

  @Test
  void oldLeaderBrieflyReportsLeadershipAlongsideTheNewOne() {
    List<Double> tenths = IntStream.range(100, 130).mapToObj(tenth -> tenth / 10.0).toList();

    List<Scrape> scrapes = Scrape.during(GROUP, tenths, at(8, MOVE), at(10, PARTITION));

    assertThat(scrapes).anyMatch(scrape -> scrape.sum("etcd_server_is_leader") > 1);
  }

  @Test
  void killedMemberRefusesScrapesAndResetsCountersOnRestart() {
    List<Scrape> scrapes =
        Scrape.during(
            GROUP,
            List.of(9.9, 12.0, 16.0),
            at(8, MOVE),
            at(10, "chaos node crash --kind kill --nodes etcd-1 --duration 4s"));

    assertThat(scrapes.get(1).response("etcd-1:2379")).isEqualTo(Kind.REFUSAL);
    assertThat(scrapes.get(1).response("etcd-1:9100")).isEqualTo(Kind.PAGE);
    assertThat(calls(scrapes.get(0))).isGreaterThan(50);
    assertThat(calls(scrapes.get(2))).isLessThan(50);
    assertThat(started(scrapes.get(2))).isGreaterThan(started(scrapes.get(0)) + 10);
  }

  @Test
  void scrapeOfAPausedMemberTimesOut() {
    Scrape scrape = scrape(GROUP, 12, at(10, "chaos node pause --nodes etcd-1"));

    assertThat(scrape.response("etcd-1:2379")).isEqualTo(Kind.SILENCE);
    assertThat(scrape.response("etcd-1:9100")).isEqualTo(Kind.PAGE);
  }

  @Test
  void allScrapesOfAPoweredOffMachineTimeOut() {
    Scrape scrape = scrape(GROUP, 12, at(10, "chaos node crash --kind power --nodes etcd-1"));

    assertThat(scrape.response("etcd-1:2379")).isEqualTo(Kind.SILENCE);
    assertThat(scrape.response("etcd-1:9100")).isEqualTo(Kind.SILENCE);
  }

  /** The kernel's offset never shows the five minutes; the time itself and the NTP offset do. */
  @Test
  void kernelOffsetDoesNotShowAManualClockStep() {
    List<Scrape> scrapes =
        Scrape.during(
            GROUP, List.of(19.0, 21.0), at(20, "chaos time jump --by +5m --nodes etcd-1"));
    Scrape before = scrapes.get(0);
    Scrape after = scrapes.get(1);

    assertThat(Math.abs(value(after, "node_timex_offset_seconds"))).isLessThan(0.5);
    assertThat(value(before, "node_timex_sync_status")).isEqualTo(1);
    assertThat(value(after, "node_timex_sync_status")).isZero();
    assertThat(value(after, "node_time_seconds") - value(before, "node_time_seconds"))
        .isCloseTo(302, within(0.1));
    assertThat(value(after, "node_ntp_offset_seconds")).isCloseTo(-300, within(0.1));
  }

  @Test
  void theLagVanishesWhenTheSqlThreadStops() {
    List<Scrape> scrapes =
        Scrape.during(
            SERVERS,
            List.of(10.0, 30.0),
            at(11, "chaos replication stop --thread sql --nodes mysql-1"));

    assertThat(scrapes.get(0).value("mysql-1:9104", LAG)).hasValue(0);
    assertThat(scrapes.get(1).value("mysql-1:9104", LAG)).isEmpty();
    assertThat(scrapes.get(1).value("mysql-1:9104", "mysql_slave_lag_seconds")).isEmpty();
    assertThat(scrapes.get(1).value("mysql-1:9104", "mysql_slave_status_slave_sql_running"))
        .hasValue(0);
  }

  @Test
  void lagIsZeroDuringAnUndetectedPartition() {
    Scrape scrape = scrape(SERVERS, 30, at(10, "chaos network partition --nodes mysql-1"));

    assertThat(scrape.value("mysql-1:9104", LAG)).hasValue(0);
    assertThat(scrape.value("mysql-1:9104", "mysql_slave_status_slave_io_running")).hasValue(1);
    assertThat(heartbeatLag(scrape, "mysql-1:9104")).isCloseTo(20, within(1.5));
    assertThat(heartbeatLag(scrape, "mysql-2:9104")).isLessThan(1.5);
  }

  private static double heartbeatLag(Scrape scrape, String instance) {
    return scrape.value(instance, "mysql_heartbeat_now_timestamp_seconds").orElseThrow()
        - scrape.value(instance, "mysql_heartbeat_stored_timestamp_seconds").orElseThrow();
  }

  private static double value(Scrape scrape, String metric) {
    return scrape.value("etcd-1:9100", metric).orElseThrow();
  }

  private static double calls(Scrape scrape) {
    return scrape.values("etcd-1:2379", "grpc_server_handled_total").sum();
  }

  private static double started(Scrape scrape) {
    return scrape.value("etcd-1:2379", "process_start_time_seconds").orElseThrow();
  }

  private static Scrape scrape(String scenario, double second, TimedCommand... commands) {
    return Scrape.during(scenario, List.of(second), commands).get(0);
  }
}
