package dev.skew.serve.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.journal.PostgresServer;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IncidentStoreIT {

  @Test
  void storesInSqlite(@TempDir Path directory) throws JournalException {
    assertStoresIncidents(JournalSettings.file(directory));
    assertOnlyTheLatestJobReports(JournalSettings.file(directory));
  }

  @Test
  void storesInPostgres(@TempDir Path directory) throws Exception {
    try (PostgresServer server = PostgresServer.startIn(directory)) {
      JournalSettings journal =
          JournalSettings.postgres(
              server.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD);

      assertStoresIncidents(journal);
      assertOnlyTheLatestJobReports(journal);
    }
  }

  private static void assertStoresIncidents(JournalSettings journal) throws JournalException {
    JournalSchema.prepare(journal);
    IncidentStore store = new IncidentStore(new Database(journal), Clock.systemUTC());
    IncidentStore.Input input = new IncidentStore.Input(1, "source", "{}");

    assertThat(store.create("a", "St\u00f6rung\0", input, "first", 1)).isTrue();
    assertThat(store.create("b", "past the limit", input, "first", 1)).isFalse();
    assertThat(store.revise("a", 2, "edits", "second")).isTrue();
    assertThat(store.revise("a", 2, "late", "late")).isFalse();

    assertThat(store.list())
        .extracting(IncidentStore.Summary::name)
        .containsExactly("St\u00f6rung ");
    assertThat(store.input("a")).contains(new IncidentStore.Input(2, "source", "edits"));
    assertThat(store.document("a")).contains("second");
    assertThat(store.delete("a")).isTrue();
    assertThat(store.list()).isEmpty();
  }

  private static void assertOnlyTheLatestJobReports(JournalSettings journal)
      throws JournalException {
    JournalSchema.prepare(journal);
    IncidentStore store = new IncidentStore(new Database(journal), Clock.systemUTC());

    store.start("a", AnalysisKind.REPLAY, "old", 1);
    store.start("a", AnalysisKind.REPLAY, "new", 2);

    assertThat(store.advance("old", IncidentStore.DONE, 100, "{}")).isFalse();
    assertThat(store.advance("new", IncidentStore.RUNNING, 40, "")).isTrue();
    assertThat(store.analysis("a", AnalysisKind.REPLAY))
        .contains(new IncidentStore.Analysis("new", 2, IncidentStore.RUNNING, 40, ""));
  }
}
