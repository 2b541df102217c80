package dev.skew.system.postgres.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.PostgresRun;
import org.junit.jupiter.api.Test;

/** The rules of "Synchronous Replication" in the manual of PostgreSQL 15. */
class SynchronousCommitTest {

  @Test
  void aPotentialStandbyDoesNotDelayCommits() {
    try (PostgresRun run =
        PostgresRun.plain(
            "parameters: { synchronous_standby_names: 'FIRST 1 (\"postgres-2\", \"postgres-1\")' }")) {
      WalSenders senders = run.server(0).senders();
      assertThat(senders.all())
          .map(each -> each.standby().name() + " " + senders.syncState(each))
          .containsExactlyInAnyOrder("postgres-2 sync", "postgres-1 potential");

      assertThat(run.chaos("node disk --fault stall --nodes postgres-1").resultsWithin(5))
          .containsExactly("read ok", "write ok");
    }
  }

  @Test
  void aLocalCommitDoesNotWaitAndIsLostInAFailover() {
    try (PostgresRun run = PostgresRun.plain("parameters: { synchronous_standby_names: '*' }")) {
      assertThat(
              run.chaos("network partition --nodes postgres-1,postgres-2 --peers postgres-0")
                  .resultsWithin(4))
          .doesNotContain("write ok");
      assertThat(run.chaos("postgres promote --nodes postgres-1").advance(1).lostCommits())
          .isZero();

      run.chaos("postgres set --name synchronous_commit --value local --nodes postgres-0")
          .chaos("postgres reload --nodes postgres-0");
      assertThat(run.advance(5).lostCommits()).isPositive();
    }
  }
}
