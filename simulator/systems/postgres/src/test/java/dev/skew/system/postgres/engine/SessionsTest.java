package dev.skew.system.postgres.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.PostgresRun;
import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.system.postgres.pooler.PgBouncer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Connections, locks and timeouts of one server. */
class SessionsTest {

  private static final String TIMED_OUT = "write client timed out";

  @Test
  void aLeakLeavesOnlyTheReservedConnectionsUntilItsRoleIsLimited() {
    try (PostgresRun run =
        PostgresRun.plain("connectionLifetime: 0s, parameters: { max_connections: 30 }")) {
      run.chaos("postgres connection-leak --rate 20/s").advance(3);
      assertThat(run.server(0).backends().all()).hasSize(27);
      assertThat(run.server(0).backends().refusal(Role.POSTGRES)).isEmpty();
      assertThat(run.resultsWithin(3)).containsExactly("read ok", "write " + Errors.SLOTS_RESERVED);

      run.chaos("postgres terminate --user reports").advance(2);
      assertThat(run.server(0).backends().refusal(Role.APP)).isPresent();

      run.chaos("postgres limit-role --name reports --connections 2")
          .chaos("postgres terminate --user reports");
      assertThat(run.resultsWithin(3)).containsExactly("read ok", "write ok");
      assertThat(run.activeFaults()).isEmpty();
      assertThat(run.server(1).data().database().login(Role.REPORTS).connectionLimit())
          .isEqualTo(2);
    }
  }

  @Test
  void connectionsThatAreOpenKeepWorkingAtTheLimit() {
    try (PostgresRun run = PostgresRun.plain("parameters: { max_connections: 30 }")) {
      run.chaos("postgres connection-leak --rate 50/s").advance(2);

      assertThat(run.resultsWithin(3)).contains("write ok");
    }
  }

  @Test
  void statementsQueueBehindAnAlterTableThatWaitsForAnIdleReader() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres lock-queue").advance(3);
      Locks locks = run.server(0).locks();
      Backend alter = run.sessions(0, Role.MIGRATE).get(0);
      assertThat(locks.blockers(alter)).isEqualTo(run.sessions(0, Role.BATCH));
      assertThat(run.sessions(0, Role.APP))
          .anyMatch(each -> locks.blockers(each).equals(List.of(alter)));
      assertThat(run.resultsWithin(3)).containsExactly("read ok", TIMED_OUT);

      assertThat(run.chaos("postgres cancel --user batch").resultsWithin(3)).contains(TIMED_OUT);
      assertThat(run.chaos("postgres cancel --user migrate").resultsWithin(3))
          .containsExactly("read ok", "write ok");
      assertThat(run.activeFaults()).isEmpty();
    }
  }

  @Test
  void aLockTimeoutEndsTheQueueByItself() {
    try (PostgresRun run = PostgresRun.plain("parameters: { lock_timeout: 1s }")) {
      run.chaos("postgres lock-queue").advance(2);

      assertThat(run.log(0)).contains(Errors.LOCK_TIMEOUT);
      assertThat(run.resultsWithin(3)).containsExactly("read ok", "write ok");
    }
  }

  @Test
  void anExclusiveLockAlsoBlocksReadsOnStandbys() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres migration --takes 10s").advance(3);
      assertThat(run.resultsWithin(5)).containsExactly("read client timed out", TIMED_OUT);

      assertThat(run.advance(3).resultsWithin(3)).containsExactly("read ok", "write ok");
    }
  }

  @Test
  void anIdleTransactionBlocksOnlyItsRowsUntilItTimesOut() {
    try (PostgresRun run =
        PostgresRun.plain("parameters: { idle_in_transaction_session_timeout: 15s }")) {
      run.chaos("postgres idle-transaction --rows 50%");
      assertThat(run.resultsWithin(12)).containsExactly("read ok", TIMED_OUT, "write ok");

      assertThat(run.advance(4).resultsWithin(5)).containsExactly("read ok", "write ok");
      assertThat(run.log(0)).contains(Errors.IDLE_IN_TRANSACTION);
    }
  }

  @Test
  void aBadPlanRunsIntoTheStatementTimeoutUntilAnalyze() {
    try (PostgresRun run =
        PostgresRun.plain("rows: 5000000, parameters: { statement_timeout: 500 }")) {
      run.chaos("postgres bad-plan --takes 1s");
      assertThat(run.resultsWithin(3))
          .allMatch(result -> result.endsWith(Errors.STATEMENT_TIMEOUT));
      Statistics statistics = run.server(0).statistics();
      assertThat(statistics.get(Stat.BLKS_READ)).isGreaterThan(statistics.get(Stat.BLKS_HIT));

      assertThat(run.chaos("postgres analyze").resultsWithin(3))
          .containsExactly("read ok", "write ok");
      assertThat(run.activeFaults()).isEmpty();
    }
  }

  @Test
  void failingStatementsAndDeadlocksRollBack() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres deadlocks --rate 2/s --duration 5s").advance(6);
      Statistics statistics = run.server(0).statistics();
      assertThat(statistics.get(Stat.DEADLOCKS))
          .isBetween(9L, 11L)
          .isEqualTo(statistics.get(Stat.XACT_ROLLBACK));

      run.chaos("postgres failing-statements --share 100%");
      assertThat(run.resultsWithin(8)).containsExactly("read ok", "write " + Errors.CONSTRAINT);
    }
  }

  @Test
  void pgbouncerQueuesClientsAndProtectsTheServer() {
    try (PostgresRun run =
        PostgresRun.plain(
            "pgbouncer: { enabled: true, poolSize: 2, maxClientConn: 50, queryWaitTimeout: 1s }")) {
      run.chaos("postgres migration --takes 20s").advance(2);
      PgBouncer pooler = run.host(0).pgbouncer().orElseThrow();
      assertThat(run.sessions(0, Role.APP)).hasSize(2);
      assertThat(run.resultsWithin(4)).contains("write FATAL:  query_wait_timeout");

      run.chaos("pgbouncer set --name max_client_conn --value 3")
          .chaos("pgbouncer set --name query_wait_timeout --value 0");
      assertThat(run.resultsWithin(8))
          .contains("write FATAL:  no more connections allowed (max_client_conn)");
      assertThat(pooler.waiting()).isNotEmpty();
    }
  }

  @Test
  void aPausedPoolerHoldsRequestsWithoutFailingThem() {
    try (PostgresRun run = PostgresRun.plain("pgbouncer: { enabled: true }")) {
      run.chaos("pgbouncer pause").advance(1);
      assertThat(run.sessions(0, Role.APP)).isEmpty();
      assertThat(run.host(0).pgbouncer().orElseThrow().maxWaitNanos()).isPositive();

      run.chaos("pgbouncer resume");
      assertThat(run.server(0).statistics().get(Stat.XACT_ROLLBACK)).isZero();
      assertThat(run.resultsWithin(3)).containsExactly("read ok", "write ok");
    }
  }
}
