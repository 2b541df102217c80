package dev.skew.system.postgres.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportersIT {
  private static final String SCENARIO =
      """
      name: exporters
      duration: %s
      topology: { nodes: [{ role: postgres, count: 2 }, { role: etcd }, { role: client }] }
      postgres: { pgbouncer: { enabled: true, poolSize: 2 } }
      workloads:
        - { name: app, target: postgres, open: { rate: 2/s }, mix: { write: 1 }, requests: { timeout: 1m } }
      monitoring: { scrape_interval: 5s, metrics: [%s] }
      timeline: [{ at: 10s, fault: "%s" }]
      """;
  private static final String PRIMARY = "{instance='postgres-0:9187'}";

  @ParameterizedTest
  @CsvSource({
    "'', pg_replication_lag_seconds{server=''} pg_locks_count{server=''} pg_replication_slot_slot_is_active patroni_master{name=''} pgbouncer_stats_queries_pooled_total, pg_replication_lag",
    "postgres-exporter-0.11, pg_replication_lag{server='localhost:5432'} pg_locks_count{server!=''}, pg_stat_activity_count{usename!=''}",
    "postgres-exporter-0.20, pg_replication_slots_slot_is_active pg_stat_replication_pg_wal_lsn_diff{slot_name='postgres_1'}, pg_settings_max_connections{server!=''}",
    "patroni-4.0, patroni_postgres_streaming{name='postgres-1'}==1, patroni_master",
    "pgbouncer-exporter-0.11, pgbouncer_stats_totals_queries_pooled_total, pgbouncer_stats_queries_pooled_total"
  })
  void aPresetChoosesTheNamesOfAVersion(String preset, String present, String absent) {
    ScrapedScenario run = run("20s", preset, "chaos postgres abandoned-slot");

    assertThat(present.split(" ", -1))
        .allSatisfy(query -> assertThat(run.series(query, 20)).as(query).isNotEmpty());
    assertThat(run.series(absent, 20)).isEmpty();
    assertThat(shapes(ReferenceSeries.of(run.monitoring().profile())))
        .as("what skew check knows")
        .containsAll(
            shapes(
                run.series("{job=~'postgres|patroni|pgbouncer'}", 20).stream()
                    .filter(each -> !each.metric().startsWith("scrape_"))
                    .toList()));
  }

  @Test
  void theKeptConnectionOutlastsTheLimitAndTheCollectorsDoNot() {
    ScrapedScenario run = run("30s", "", "chaos postgres connection-leak --rate 50/s");

    assertThat(run.sum("pg_up" + PRIMARY, 30)).isEqualTo(1);
    assertThat(run.sum("pg_stat_activity_count" + PRIMARY, 30)).isEqualTo(97);
    assertThat(run.series("pg_replication_is_replica" + PRIMARY, 30)).isEmpty();
  }

  @Test
  void aServerThatRefusesTheExporterIsDown() {
    ScrapedScenario run =
        run(
            "50s",
            "",
            "chaos postgres limit-role --name monitor --no-login && sleep 10 && chaos patroni restart --nodes postgres-0");

    assertThat(run.sum("pg_up" + PRIMARY, 20)).as("with its earlier connection").isEqualTo(1);
    assertThat(run.sum("pg_up" + PRIMARY, 50)).isZero();
    assertThat(run.sum("patroni_postgres_running", 50)).isEqualTo(2);
  }

  @Test
  void theSidecarsAnswerWithoutTheirServers() {
    ScrapedScenario run = run("20s", "", "chaos node crash --kind kill --nodes postgres-1");

    assertThat(run.series("up{instance=~'postgres-1:.*'} == 0", 20))
        .extracting(each -> each.get("job"))
        .containsExactly("patroni");
    assertThat(run.series("{__name__=~'pg.*', instance=~'postgres-1:.*'} == 0", 20))
        .extracting(Labels::metric)
        .containsExactlyInAnyOrder("pg_up", "pgbouncer_up");
  }

  @Test
  void aFrozenPatroniTimesOutBesideARunningServer() {
    ScrapedScenario run = run("30s", "", "chaos postgres freeze-patroni");

    assertThat(run.sum("up{instance='postgres-0:8008'}", 30)).isZero();
    assertThat(run.sum("scrape_duration_seconds{instance='postgres-0:8008'}", 30)).isEqualTo(5);
    assertThat(run.sum("pg_up", 30)).isEqualTo(2);
  }

  @Test
  void theLagReadsZeroOnACutLinkUnlessItIsThatOfTheSampleQueries() {
    String cut = "chaos network partition --nodes postgres-1 --peers postgres-0";

    assertThat(run("40s", "", cut).sum("pg_replication_lag_seconds", 40)).isZero();
    assertThat(run("40s", "postgres-exporter-0.11", cut).sum("pg_replication_lag", 40))
        .isBetween(25.0, 35.0);
  }

  @Test
  void aLockQueueShowsInTheServerAndInThePool() {
    ScrapedScenario run = run("30s", "", "chaos postgres lock-queue");

    assertThat(run.sum("pg_stat_activity_count{wait_event='relation'}", 30)).isEqualTo(3);
    assertThat(run.sum("pg_locks_count{mode='accessexclusivelock'}", 30)).isEqualTo(1);
    assertThat(run.sum("pgbouncer_pools_client_waiting_connections", 30)).isBetween(25.0, 50.0);
  }

  @Test
  @Tag("soak")
  void historyKeepsTimesCurrentAndPositionsComparable() {
    ScrapedScenario run =
        ScrapedScenario.of(
            SCENARIO.formatted("30s", "", "chaos postgres checkpoint") + "history: 1d\n");

    assertThat(run.sum("time() - 3600 - min(patroni_dcs_last_seen offset 1h)", 30))
        .isBetween(0.0, 30.0);
    assertThat(run.sum("time() - pg_stat_wal_receiver_last_msg_receipt_time", 30))
        .isBetween(0.0, 20.0);
    assertThat(run.sum("max(patroni_xlog_location) - max(patroni_xlog_replayed_location)", 30))
        .isBetween(-1e4, 1e4);
  }

  @Test
  void onlyTheProgramsOfAScenarioAreTargets() {
    ScrapedScenario run =
        ScrapedScenario.of(
            "{ name: plain, duration: 20s, topology: { nodes: [{ role: postgres }] } }");

    assertThat(run.series("up{instance=~'postgres.*'}", 20))
        .extracting(each -> each.get("job"))
        .containsExactlyInAnyOrder("node", "postgres");
    assertThat(run.monitoring().exporterPage("postgres-0:9187").orElseThrow())
        .contains("\npg_up 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "patroni-3.0, patroni-4.0 | the job patroni already has the exporter patroni-3.0; remove one",
        "{ preset: patroni-4.0, services: [web] } | does not apply to the version of an exporter"
      })
  void aProfileHasOneVersionOfEachExporter(String entries, String problem) {
    assertThatThrownBy(() -> MonitoringProfile.read("profile.yml", "metrics: [" + entries + "]"))
        .hasMessageContaining(problem);
  }

  private static Set<String> shapes(List<Labels> series) {
    return series.stream().map(each -> each.metric() + each.names()).collect(Collectors.toSet());
  }

  private static ScrapedScenario run(String duration, String preset, String command) {
    return ScrapedScenario.of(SCENARIO.formatted(duration, preset, command));
  }
}
