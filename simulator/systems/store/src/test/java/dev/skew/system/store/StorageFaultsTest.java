package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The storage commands in a full cluster, and their effect on exported metrics. */
class StorageFaultsTest {

  @Test
  void disabledCompactionSurvivesARestartAndEndsPerNode() throws Exception {
    assertMet(
        """
        store: { storage: { flushPeriod: 2s } }
        timeline:
          - { at: 1s, fault: chaos store disable-compaction --nodes all }
          - { at: 10s, for: 1s, fault: chaos node crash --nodes store-0 }
          - { at: 60s, fault: chaos store resume-compaction --nodes store-1 }
        expect:
          - { metric: 'cassandra_table_livesstablecount{instance="store-0:7070"}', comparator: at-least, value: 40, start: 110s }
          - { metric: 'cassandra_table_livesstablecount{instance="store-1:7070"}', comparator: at-most, value: 4, start: 110s }
          - { metric: 'process_open_fds{instance="store-0:7070"}', comparator: at-least, value: 180, start: 110s }
          - metric: >-
              sum(node_filesystem_avail_bytes{instance="store-1:9100"})
              - sum(node_filesystem_avail_bytes{instance="store-0:9100"})
            comparator: at-least
            value: 150000
            start: 110s
        """);
  }

  @Test
  void aFlushMovesTheDataFromTheCommitLogToAnSSTable() throws Exception {
    assertMet(
        """
        store: { storage: { flushPeriod: 0s } }
        timeline:
          - { at: 60s, fault: chaos workload --factor 0 }
          - { at: 80s, fault: chaos store flush }
        expect:
          - { metric: min(cassandra_commitlog_totalcommitlogsize), comparator: at-least, value: 10000, start: 60s, end: 79s }
          - { metric: max(cassandra_storage_load_count), comparator: equal, value: 0, start: 60s, end: 79s }
          - { metric: max(cassandra_commitlog_totalcommitlogsize), comparator: equal, value: 0, start: 100s }
          - { metric: min(cassandra_table_livesstablecount), comparator: equal, value: 1, start: 100s }
        """);
  }

  @Test
  void disabledCompactionKeepsExpiredTombstonesUntilAMajorCompaction() throws Exception {
    assertMet(
        """
        store:
          keyspaces: [{ name: kv, versioning: last-write-wins }]
          repair: { gcGrace: 10s }
          storage: { flushPeriod: 10s }
        timeline:
          - { at: 1s, fault: chaos store disable-compaction --nodes all }
          - { at: 60s, fault: chaos workload --factor 0 }
          - { at: 100s, fault: chaos store compact }
        expect:
          - { measure: expired-tombstones, comparator: at-least, value: 3, end: 99s }
          - { measure: expired-tombstones, comparator: equal, value: 0 }
          - { measure: resurrected-rows, comparator: equal, value: 0 }
        """);
  }

  @Test
  void bothSpellingsOfACounterAgree() throws Exception {
    assertMet(
        """
        timeline: [{ at: 10s, fault: chaos node crash --nodes store-2 }]
        expect:
          - { metric: sum(cassandra_storage_totalhints_count), comparator: at-least, value: 100, start: 100s }
          - { metric: sum(cassandra_storage_totalhints_count - cassandra_storage_totalhints), comparator: equal, value: 0 }
          - { metric: max(cassandra_up_endpoint_count), comparator: equal, value: 2, start: 100s }
          - { metric: 'sum(cassandra_connection_timeouts_count{connection="store-2"})', comparator: at-least, value: 1, start: 100s }
        """);
  }

  @Test
  void commandsForANodeInTheWrongStateAreRefused() throws Exception {
    Report report =
        run(
            """
            timeline:
              - { at: 1s, fault: chaos store wipe --nodes store-0 }
              - { at: 2s, fault: chaos node crash --nodes store-1 }
              - { at: 3s, fault: chaos store repair }
            """);

    assertThat(report.timeline().toString())
        .contains("store-0 is running; stop it", "store-1 is down; start it");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          timeline: [{at: 1s, fault: chaos store repair --keyspace carts}] | unknown keyspace "carts"
          timeline: [{at: 1s, fault: chaos store flush --nodes client-0}] | client-0
          timeline: [{at: 1s, fault: chaos store throttle-compaction --throughput 0B --nodes 1}] | at least 1B
          model: 1\\ntimeline: [{at: 1s, fault: chaos store compact}] | set store.storage.enabled
          store: {storage: {flushPeriod: 1ms}} | flushPeriod must be 0s or at least 1s
          store: {repair: {schedule: 1ms}} | schedule must be 0s or at least 1s
          """)
  void badInputIsRejected(String lines, String message) {
    assertThatThrownBy(() -> scenario(lines.replace("\\n", "\n"))).hasMessageContaining(message);
  }

  private static void assertMet(String lines) throws Exception {
    assertThat(run(lines).expectations()).isNotEmpty().allMatch(Report.ExpectationResult::met);
  }

  private static Report run(String lines) throws Exception {
    return new Simulation().run(RunRequest.of(scenario(lines), 1), RunListener.NONE);
  }

  private static Scenario scenario(String lines) throws Exception {
    return ScenarioReader.read(
        "s",
        """
        name: storage
        duration: 2m
        topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
        workloads:
          - { name: w, target: store, start: 1s, open: { rate: 5/s }, keys: { count: 10 }, mix: { write: 1, delete: 1 } }
        """
            + lines);
  }
}
