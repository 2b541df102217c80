package dev.skew.system.postgres.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.system.postgres.PostgresRun;
import dev.skew.system.postgres.engine.Vacuum;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps a drill from being resolved, and which lost commits count against its responders. */
class PostgresRecoveryCheckTest {

  @Test
  void aLostPrimaryIsNotBlamedOnItsStandbys() {
    try (PostgresRun run = PostgresRun.plain("")) {
      assertThat(run.chaos("node crash --kind kill --nodes postgres-0").problems())
          .containsExactly("PostgreSQL has no primary");
    }
  }

  @Test
  void aMitigationMustBeUndone() {
    try (PostgresRun run = PostgresRun.plain("pgbouncer: { enabled: true }")) {
      run.chaos("postgres pause-replay --nodes postgres-1")
          .chaos("pgbouncer pause --nodes postgres-0");
      assertThat(run.problems())
          .containsExactly("PgBouncer is paused on postgres-0", "replay is paused on postgres-1");

      run.chaos("postgres resume-replay --nodes postgres-1")
          .chaos("pgbouncer resume --nodes postgres-0");
      assertThat(run.problems()).isEmpty();
    }
  }

  @Test
  void aPrimaryMustAcceptTheApplicationAndItsWrites() {
    try (PostgresRun run = PostgresRun.plain("")) {
      assertThat(run.chaos("postgres limit-role --name app --no-login").problems())
          .contains("postgres-0 refuses the application: role \"app\" is not permitted to log in");

      run.chaos("postgres limit-role --name app")
          .chaos("postgres prepared-transaction --age " + Vacuum.STOP_AGE);
      assertThat(run.advance(1).problems())
          .singleElement()
          .asString()
          .startsWith("postgres-0 refuses writes: database is not accepting commands");
    }
  }

  @Test
  void aBacklogOfWalMustBeArchived() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres archive-failure");
      for (int file = 0; file < 4; file++) {
        run.chaos("postgres switch-wal").advance(1);
      }
      assertThat(run.problems()).isEmpty();
      assertThat(run.chaos("postgres switch-wal").problems())
          .containsExactly("postgres-0 has 5 WAL files to archive");

      run.chaos("postgres set --name archive_command --value ''").chaos("postgres reload");
      assertThat(run.problems()).containsExactly("postgres-0 does not archive its WAL");
    }
  }

  @Test
  void promotingAStaleStandbyLosesExactlyTheCommitsThatItLacks() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("network partition --nodes postgres-1 --peers postgres-0");
      long received = run.server(1).data().replayed().commits();
      run.advance(5).chaos("workload --factor 0").advance(1);
      long missing = run.server(0).commits().acknowledged() - received;

      run.chaos("postgres promote --nodes postgres-1").advance(1);

      assertThat(run.problems())
          .containsExactly("PostgreSQL has 2 primaries", "postgres-2 has diverged from postgres-1");
      assertThat(avoidableLoss(run)).isPositive().isEqualTo(missing);
      assertThat(measure(run, Measure.TRANSACTIONS_LOST)).isEqualTo(missing);
      assertThat(run.deployment().servers().leadership().count()).isEqualTo(2);
      assertThat(measure(run, Measure.DIVERGED_REPLICAS)).isEqualTo(2);
      assertThat(measure(run, Measure.REPLICAS_BROKEN)).isEqualTo(1);
    }
  }

  @Test
  void allCommitsOfAnAbandonedTimelineAreLost() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("node crash --kind kill --nodes postgres-0");
      long shared = run.server(2).data().replayed().commits();
      run.chaos("postgres promote --nodes postgres-1")
          .advance(10)
          .chaos("workload --factor 0")
          .advance(1);
      long abandoned = run.server(1).commits().acknowledged() - shared;

      run.chaos("postgres promote --nodes postgres-2").advance(1);

      assertThat(run.lostCommits()).isPositive().isEqualTo(abandoned);
    }
  }

  @ParameterizedTest
  @CsvSource({"V3, true", "V4, false"})
  void theLossOfAnAutomaticFailoverAfterRefusedPromotionsCountsOnlyInOldModels(
      Model model, boolean counts) {
    try (PostgresRun run = PostgresRun.withPatroni(model, "", "")) {
      run.chaos("patroni failover --candidate postgres-0")
          .chaos("postgres promote --nodes postgres-0");
      loseThePrimaryWithUnsentCommits(run).advance(35);

      assertThat(run.lostCommits()).isPositive();
      assertThat(avoidableLoss(run)).isEqualTo(counts ? run.lostCommits() : 0);
    }
  }

  @Test
  void theLossOfAManualFailoverCountsEvenIfItsRequestTimesOut() {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { ttl: 40s }")) {
      loseThePrimaryWithUnsentCommits(run)
          .chaos("patroni failover --candidate postgres-1")
          .advance(45);

      assertThat(run.lastAnswer()).isEqualTo("Failover status unknown");
      assertThat(avoidableLoss(run)).isPositive().isEqualTo(run.lostCommits());
    }
  }

  private static PostgresRun loseThePrimaryWithUnsentCommits(PostgresRun run) {
    run.chaos("network partition --nodes postgres-1,postgres-2 --peers postgres-0").advance(3);
    return run.chaos("node crash --nodes postgres-0");
  }

  private static long avoidableLoss(PostgresRun run) {
    RecoveryCheck check = run.deployment().recoveryCheck();
    check.problems(run.cluster().queue().nowNanos()); // updates the unrecoverable writes
    return check.lostWrites() - check.unrecoverableWrites();
  }

  private static long measure(PostgresRun run, Measure measure) {
    return (long)
        Objects.requireNonNull(PostgresMeters.of(measure, run.deployment().servers()))
            .value(run.cluster().queue().nowNanos());
  }
}
