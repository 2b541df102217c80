package dev.skew.system.postgres.psql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QueryIT {

  private final Terminal terminal;

  QueryIT() throws ScenarioException {
    terminal = new Terminal();
  }

  @AfterEach
  void close() {
    terminal.close();
  }

  @Test
  void answersAsTheRealServer() {
    Map<String, String> cases = Terminal.recorded("dialect.txt");

    assertThat(cases).isNotEmpty();
    cases.forEach(
        (query, output) ->
            assertThat(terminal.type("psql <<'EOF'\n" + query + "\nEOF").text())
                .as(query)
                .isEqualTo(output));
  }

  @Test
  void findsAndTerminatesTheRootOfALockQueue() {
    terminal.type("chaos postgres lock-queue; sleep 1");

    assertThat(
            terminal.sql(
                """
                SELECT pg_terminate_backend(b.pid), b.usename, l.relation::regclass, l.mode
                FROM pg_stat_activity w JOIN pg_stat_activity b ON b.pid = ANY (pg_blocking_pids(w.pid))
                  JOIN pg_locks l ON l.pid = w.pid AND NOT l.granted
                WHERE b.state = 'idle in transaction' AND now() - b.xact_start > '500 ms';
                SELECT count(*) FROM orders;"""))
        .isEqualTo("t|batch|orders|AccessExclusiveLock\n1005");
  }

  @Test
  void callsAFunctionForExactlyTheRowsOfTheResult() {
    terminal.type(
        "chaos postgres connection-leak --rate 50/s; sleep 2; psql -c 'ALTER ROLE reports NOLOGIN'");

    assertThat(
            terminal.sql(
                """
                SELECT count(*) AS leaked FROM pg_stat_activity WHERE usename = 'reports' \\gset
                SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'reports' LIMIT 2;
                SELECT 1 FROM pg_stat_activity WHERE pg_terminate_backend(pid);
                SELECT :leaked - count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = 'reports';"""))
        .contains("t\nt\nERROR:  pg_terminate_backend() is not simulated in this position")
        .endsWith("\n2");
  }

  /** DuckDB binds a macro when it is created, and a name in the query is enough for that. */
  @Test
  void everyDefinitionIsValid() {
    String names =
        Stream.concat(
                Catalog.names("table", "view", "macro").stream(),
                Stream.of("format", "substring", "regrole", "current_time", "localtime"))
            .map(name -> "1 AS \"" + name + "\"")
            .collect(Collectors.joining(", "));

    assertThat(terminal.sql("SELECT count(*) FROM (SELECT " + names + ") t;")).isEqualTo("1");
  }

  @Test
  void saysWhatIsNotSimulated() {
    assertThat(
            terminal.sql(
                "SELECT * FROM pg_proc; SELECT pg_get_viewdef(1); SELECT buffers_clean FROM pg_stat_bgwriter;"))
        .contains(
            "relation \"pg_proc\" does not exist or is not simulated",
            "function pg_get_viewdef does not exist or is not simulated",
            "not simulated, and therefore null: buffers_clean");
  }

  @Test
  @Tag("soak")
  void showsAndRepairsReplication() {
    // Unless it is paused, Patroni resumes replay.
    terminal.type(
        "patronictl pause --wait; chaos postgres abandoned-slot; chaos postgres archive-failure");
    assertThat(
            terminal.sql(
                "-h postgres-1",
                "SELECT pg_wal_replay_pause(); SELECT status, sender_host FROM pg_stat_wal_receiver; SELECT pg_current_wal_lsn();"))
        .startsWith("streaming|postgres-0\nERROR:  recovery is in progress");
    terminal.sql("SELECT pg_switch_wal(); SELECT pg_sleep(5);");

    assertThat(
            terminal
                .sql(
                    """
                    SELECT application_name FROM pg_stat_replication WHERE flush_lsn - replay_lsn > 1e6;
                    SELECT slot_name, pg_size_pretty(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn))
                    FROM pg_replication_slots WHERE NOT active;
                    SELECT last_failed_wal || '.ready' = pg_ls_dir FROM pg_stat_archiver, pg_ls_dir('pg_wal/archive_status');
                    SELECT count(*), max(age(datfrozenxid)) / 1000000 FROM pg_ls_waldir(), pg_database WHERE datname = 'app';
                    SELECT format('SELECT pg_drop_replication_slot(%L)', slot_name) FROM pg_replication_slots WHERE NOT active \\gexec
                    SELECT * FROM pg_create_physical_replication_slot('backup');
                    SELECT string_agg(slot_name, ' ' ORDER BY slot_name) FROM pg_replication_slots;""")
                .lines())
        .containsExactly(
            "postgres-1", "cdc|16 MB", "t", "2|1", "", "backup|", "backup postgres_1 postgres_2");
    assertThat(terminal.sql("-h postgres-1", "SELECT pg_promote(); SELECT pg_is_in_recovery();"))
        .isEqualTo("t\nf");
  }

  @Test
  @Tag("soak")
  void everyListingRunsAndOtherRolesSeeLess() {
    for (String command :
        List.of("\\l", "\\l+", "\\dt", "\\dt+", "\\di", "\\dn", "\\du", "\\dx", "\\d orders")) {
      assertThat(terminal.sql(command)).as(command).contains("|").doesNotContain("ERROR");
    }
    assertThat(
            terminal
                .sql(
                    "-U reports",
                    "SELECT DISTINCT query FROM pg_stat_activity WHERE usename = 'app'; SELECT pg_reload_conf();")
                .lines())
        .containsExactly(
            "<insufficient privilege>", "ERROR:  permission denied for function pg_reload_conf");
  }
}
