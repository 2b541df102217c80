package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks the recorded tables of a small cluster with a server of every kind. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SiteRecorderIT {

  private static final String SITE =
      """
      name: site
      start: 2026-11-01T09:00:00Z
      duration: 65s
      topology:
        nodes:
          - { role: etcd, count: 3, version: 3.4.23 }
          - { role: store, count: 3, version: v2.1.0 }
          - { role: mysql, count: 2 }
          - { role: service, service: front }
          - { role: service, service: back }
          - { role: client }
      store:
        keyspaces:
          - { name: carts, versioning: vector-clock }
      services:
        graph: [{ name: front }, { name: back }]
        edges: [{ from: front, to: back, timeout: 100ms }]
        defaultEdge: { retry: { attempts: 1 } }
      workloads:
        - { name: config, target: consensus, open: { rate: 5/s }, keys: { count: 5 }, mix: { write: 100 } }
        - { name: carts, target: store, open: { rate: 5/s }, keys: { keyspace: carts, count: 5 }, mix: { write: 100 } }
        - { name: orders, target: replicas, open: { rate: 5/s }, keys: { count: 5 }, mix: { write: 100 } }
        - { name: shop, target: services, open: { rate: 5/s }, mix: { read: 100 } }
      """;

  private final RunRequest request =
      new RunRequest(
          TestScenarios.read(SITE),
          1,
          List.of(
              at(20, "chaos replication stop --thread sql --nodes mysql-1"),
              at(20, "chaos node pause --nodes back-0 --duration 5s"),
              at(25, "chaos deploy --version v2.2.0 --pace 1s"),
              at(30, "chaos node crash --nodes etcd-2")),
          OptionalLong.empty());

  private final SiteRecorder recorder = new SiteRecorder(request.scenario());
  private String traceHash = "";
  private SqlDatabase database =
      new SqlDatabase(List.of(), 0, SqlLimits.STANDARD, Optional.empty());

  @BeforeAll
  void record() {
    traceHash = new Simulation().run(request, recorder).traceHash();
    database =
        new SqlDatabase(
            recorder.tables(), recorder.nowNanos(), SqlLimits.STANDARD, Optional.empty());
  }

  @Test
  void recordingDoesNotChangeTheTraceHash() {
    Report unobserved = new Simulation().run(request, RunListener.NONE);

    assertThat(traceHash).isEqualTo(unobserved.traceHash());
  }

  @Test
  void nowIsTheCurrentSimulatedTime() throws SqlQueryException {
    assertThat(query("SELECT now()")).containsExactly("[2026-11-01 09:01:05]");
  }

  @Test
  void onlyResponsiveNodesAreSampled() throws SqlQueryException {
    assertThat(query("SELECT node_id, count(*) FROM raft_log GROUP BY ALL ORDER BY ALL"))
        .containsExactly("[etcd-0, 6]", "[etcd-1, 6]", "[etcd-2, 3]");
  }

  @Test
  void replicaWithAStoppedSqlThreadReportsNoLag() throws SqlQueryException {
    List<String> status = query("SHOW REPLICA STATUS");

    assertThat(status).hasSize(1);
    assertThat(status.get(0))
        .startsWith("[Waiting for source to send event, mysql-0, Yes, No, 0, , null");
    assertThat(
            query(
                "SELECT max(master_timestamp - replica_timestamp) > 30000 FROM replication_status"))
        .containsExactly("[true]");
  }

  @Test
  void aDeployIsSeenInHeartbeats() throws SqlQueryException {
    String versions =
        "SELECT app_version, count(*) FROM node_heartbeats WHERE role = 'store' GROUP BY ALL ORDER"
            + " BY ALL";

    assertThat(query(versions)).containsExactly("[v2.1.0, 3]", "[v2.2.0, 3]");
  }

  @Test
  void everyKindOfServerHasItsWritesInTheLog() throws SqlQueryException {
    assertThat(query("SELECT DISTINCT layer FROM write_log ORDER BY ALL"))
        .containsExactly("[consensus]", "[replicas]", "[store]");
    assertThat(
            query(
                "SELECT count(*) FROM writes w WHERE layer = 'store' AND status = 'ok' AND NOT"
                    + " EXISTS (FROM write_log l WHERE l.entity_id = w.entity_id AND l.value_hash ="
                    + " w.value_hash)"))
        .containsExactly("[0]");
  }

  @Test
  void serviceCallsDistinguishFirstAttemptsFromRetries() throws SqlQueryException {
    assertThat(
            query(
                "SELECT DISTINCT layer, retry_count FROM requests WHERE status = 'timeout'"
                    + " AND operation = 'call' ORDER BY ALL"))
        .containsExactly("[back, 0]", "[back, 1]");
  }

  @Test
  void logContainsOnlyWhatProcessesCanObserve() throws SqlQueryException {
    assertThat(query("SELECT DISTINCT node_id FROM events WHERE kind = 'deploy'"))
        .containsExactly("[operator]");
    assertThat(
            query(
                "SELECT count(*) FROM events WHERE node_id = 'etcd-2' AND time > now() - INTERVAL"
                    + " '30 seconds'"))
        .as("a killed process logs nothing")
        .containsExactly("[0]");
    assertThat(query("SELECT count(*) FROM events WHERE message ILIKE '%chaos%'"))
        .as("injected faults are not logged")
        .containsExactly("[0]");
  }

  private List<String> query(String sql) throws SqlQueryException {
    return database.execute(sql, List.of()).rows().stream().map(List::toString).toList();
  }
}
