package dev.skew.system.postgres.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.postgres.PostgresRun;
import dev.skew.system.postgres.engine.Statistics.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps WAL and dead rows, and what removes them. */
class MaintenanceTest {

  private static final String BURST =
      "postgres bulk-load --wal 40MiB --transactions 5000/s --duration 10s";

  private static long segmentsAfterCheckpoint(PostgresRun run) {
    return run.chaos("postgres checkpoint").server(0).data().wal().segments();
  }

  @Test
  void anInactiveSlotKeepsWalUntilItIsDroppedAndACheckpointRuns() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres abandoned-slot").chaos(BURST).advance(12);
      assertThat(segmentsAfterCheckpoint(run)).isGreaterThan(24);

      assertThat(run.chaos("postgres drop-slot --name cdc").server(0).data().wal().segments())
          .isGreaterThan(24);
      assertThat(segmentsAfterCheckpoint(run)).isEqualTo(9);
      assertThat(run.activeFaults()).isEmpty();
    }
  }

  @Test
  void aSlotBeyondTheLimitIsInvalidated() {
    try (PostgresRun run = PostgresRun.plain("parameters: { max_slot_wal_keep_size: 200MB }")) {
      run.chaos("postgres abandoned-slot").chaos(BURST).advance(12);
      Slot slot = run.server(0).data().slot("cdc").orElseThrow();
      assertThat(run.server(0).checkpointer().walStatus(slot)).isEqualTo("unreserved");

      assertThat(segmentsAfterCheckpoint(run)).isEqualTo(9);
      assertThat(run.server(0).checkpointer().walStatus(slot)).isEqualTo("lost");
    }
  }

  @Test
  void unarchivedWalIsKeptAndACommandThatDiscardsItIsNoRepair() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres archive-failure").chaos(BURST).advance(12);
      assertThat(segmentsAfterCheckpoint(run)).isGreaterThan(24);
      assertThat(run.server(0).statistics().get(Stat.ARCHIVE_FAILED_COUNT)).isPositive();

      run.chaos("postgres set --name archive_command --value /bin/true").chaos("postgres reload");
      assertThat(segmentsAfterCheckpoint(run)).isEqualTo(9);
      assertThat(run.problems()).containsExactly("postgres-0 does not archive its WAL");
    }
  }

  @Test
  void heavyWritesRequestCheckpoints() {
    try (PostgresRun run = PostgresRun.plain("parameters: { max_wal_size: 128MB }")) {
      assertThat(run.chaos(BURST).advance(10).server(0).statistics().get(Stat.CHECKPOINTS_REQ))
          .isBetween(4L, 6L);
    }
  }

  @Test
  void aFullDiskFailsWritesAndThenCrashesTheServerUntilThereIsRoom() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("node disk --fault full --nodes postgres-0 --duration 20s");
      assertThat(run.resultsWithin(3)).containsExactly("read ok", "write " + Errors.NO_SPACE);

      assertThat(run.chaos("postgres checkpoint").advance(10).primaries()).isEmpty();
      assertThat(run.log(0)).anyMatch(line -> line.startsWith("PANIC:"));
      assertThat(run.advance(15).primaries()).containsExactly(0);
    }
  }

  @Test
  void vacuumRemovesOnlyRowsThatNoSnapshotNeeds() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres idle-transaction").chaos(BURST).advance(60);
      Statistics statistics = run.server(0).statistics();
      assertThat(statistics.get(Stat.AUTOVACUUM_COUNT)).isEqualTo(1);
      assertThat(statistics.get(Stat.DEAD_TUPLES)).isGreaterThan(49_000);
      long bloated = run.server(0).data().tableBytes();

      run.chaos("postgres terminate --user batch").chaos("postgres vacuum");
      assertThat(statistics.get(Stat.DEAD_TUPLES)).isLessThan(20);
      assertThat(run.server(0).data().tableBytes()).isGreaterThanOrEqualTo(bloated);
      assertThat(run.chaos("postgres vacuum --full").server(1).data().tableBytes())
          .isLessThan(bloated * 3 / 4);
    }
  }

  @Test
  void atTheWraparoundLimitWritesFailUntilTheOldTransactionEndsAndVacuumRuns() {
    try (PostgresRun run = PostgresRun.plain("")) {
      run.chaos("postgres prepared-transaction --age " + (Vacuum.STOP_AGE - 2)).advance(2);
      assertThat(run.chaos("postgres vacuum").resultsWithin(3))
          .containsExactly("read ok", "write " + Errors.WRAPAROUND);
      assertThat(run.chaos("postgres finish-prepared --name batch-1").resultsWithin(3))
          .doesNotContain("write ok");

      assertThat(run.chaos("postgres vacuum").resultsWithin(3))
          .containsExactly("read ok", "write ok");
      assertThat(run.server(1).vacuum().xidAge()).isLessThan(100);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "lock_timeout, 60000, 1min",
    "lock_timeout, 1.5s, 1500ms",
    "shared_buffers, 131072, 1GB",
    "max_wal_size, 2048 MB, 2GB",
    "max_slot_wal_keep_size, -1, -1",
    "autovacuum, False, off"
  })
  void parametersAreShownAsPostgresShowsThem(String name, String value, String shown) {
    assertThat(Parameter.require(name).show(value)).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource({
    "lock_timeout: 5m, 'valid units: d, h, min, s, ms'",
    "max_connections: 5, outside the valid range",
    "synchronous_commit: off, the simulated values are",
    "synchronous_standby_names: postgres-1, ANY 1 (*)",
    "work_mem: 4MB, unknown key"
  })
  void aBadParameterIsReportedWithItsPlace(String line, String remedy) {
    String scenario =
        "name: bad\nduration: 1m\ntopology: { nodes: [{ role: postgres }] }\npostgres:\n  parameters:\n    "
            + line;

    assertThat(TestScenarios.problems(scenario))
        .singleElement()
        .asString()
        .contains("postgres.parameters", remedy);
  }
}
