package dev.skew.serve.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.job.JobStore.Query;
import dev.skew.serve.job.JobStore.Resource;
import dev.skew.serve.job.JobStore.Row;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.journal.PostgresServer;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobStoreIT {
  private static final Query FAILED = new Query(Resource.RUNS, true, 1, 2);

  @Test
  void sqliteMigratesStoresAndExpires(@TempDir Path directory) throws Exception {
    JournalSettings journal = JournalSettings.file(directory);

    assertMigrates(journal, "sqlite.sql");
    assertStoresAndExpires(journal);
  }

  @Test
  void postgresMigratesStoresAndExpires(@TempDir Path directory) throws Exception {
    try (PostgresServer server = PostgresServer.startIn(directory)) {
      JournalSettings journal =
          JournalSettings.postgres(
              server.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD);

      assertMigrates(journal, "postgresql.sql");
      assertStoresAndExpires(journal);
    }
  }

  private static void assertMigrates(JournalSettings journal, String version1) throws Exception {
    try (Connection connection = journal.connect();
        Statement sql = connection.createStatement();
        InputStream script =
            Objects.requireNonNull(JournalSchema.class.getResourceAsStream(version1))) {
      sql.executeUpdate(new String(script.readAllBytes(), StandardCharsets.UTF_8));
      sql.execute("CREATE TABLE journal_version (version INTEGER NOT NULL)");
      sql.execute("INSERT INTO journal_version VALUES (1)");
      sql.execute(
          "INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp,"
              + " adapter_manifest, event_ser_id, event_ser_manifest, event_payload)"
              + " VALUES ('a', 7, 'w', 0, '', 1, '', 'x')");
    }

    JournalSchema.prepare(journal);
    JournalSchema.prepare(journal);

    assertThat(number(journal, "SELECT sum(version) FROM journal_version")).isEqualTo(8);
    assertThat(number(journal, "SELECT sum(sequence_number) FROM event_journal")).isEqualTo(7);
  }

  private static void assertStoresAndExpires(JournalSettings journal) throws SQLException {
    List<Row> rows =
        IntStream.range(0, 1300)
            .mapToObj(i -> new Row(Resource.RUNS, i % 400 == 0, i + "é\n"))
            .toList();
    onDay(journal, 0).create("sweep a", "owner");
    onDay(journal, 0).create("sweep interrupted", "owner");
    assertThat(onDay(journal, 0).find("sweep a", FAILED).orElseThrow().body()).isEmpty();
    assertThat(onDay(journal, 0).find("sweep \0", FAILED)).isEmpty();

    onDay(journal, 1).finish("sweep a", rows);
    onDay(journal, 1).finish("sweep a", rows);
    onDay(journal, 91).deleteExpired();

    assertThat(onDay(journal, 91).find("sweep a", FAILED).orElseThrow().body())
        .contains("400é\n800é\n");
    assertThat(number(journal, "SELECT count(*) FROM job")).isEqualTo(1);
    assertThat(number(journal, "SELECT count(*) FROM job_result")).isEqualTo(1300);
    assertThat(onDay(journal, 92).find("sweep a", FAILED)).isEmpty();

    onDay(journal, 92).deleteExpired();

    assertThat(number(journal, "SELECT count(*) FROM job")).isZero();
    assertThat(number(journal, "SELECT count(*) FROM job_result")).isZero();
  }

  private static JobStore onDay(JournalSettings journal, int day) {
    return new JobStore(
        new Database(journal),
        Clock.fixed(Instant.EPOCH.plus(Duration.ofDays(day)), ZoneOffset.UTC));
  }

  private static long number(JournalSettings journal, String query) throws SQLException {
    try (Connection connection = journal.connect();
        Statement sql = connection.createStatement();
        ResultSet row = sql.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }
}
