package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every journal backend must pass. */
abstract class JournalContract {

  private static final int PROCESSES = 8;

  /** Settings for an empty database. */
  abstract JournalSettings newDatabase() throws Exception;

  @Test
  void acknowledgedWritesSurviveARestart() throws Exception {
    JournalSettings settings = newDatabase();
    try (NumberSetStore store = NumberSetStore.open(settings)) {
      store.write("a", 1).join();
      store.write("a", 2, 3).join();
      store.write("b", 4).join();
    }

    try (NumberSetStore store = NumberSetStore.open(settings)) {
      assertThat(store.read("a")).containsExactly(1, 2, 3);
      assertThat(store.read("b")).containsExactly(4);
    }
  }

  @Test
  void snapshotReplacesEarlierEvents() throws Exception {
    JournalSettings settings = newDatabase();
    Integer[] numbers =
        IntStream.range(0, 2 * NumberSetEntity.EVENTS_PER_SNAPSHOT).boxed().toArray(Integer[]::new);
    try (NumberSetStore store = NumberSetStore.open(settings)) {
      store.write("a", numbers).join();
      store.awaitEventsDeleted();
    }
    assertThat(count(settings, "event_journal")).isLessThan(numbers.length);

    try (NumberSetStore store = NumberSetStore.open(settings)) {
      assertThat(store.read("a")).containsExactly(numbers);
    }
  }

  @Test
  void eventsAreFoundByTheirTag() throws Exception {
    try (NumberSetStore store = NumberSetStore.open(newDatabase())) {
      store.write("a", 1, 2, 3).join();
      store.write("b", 4).join();

      assertThat(store.events())
          .containsExactlyElementsOf(
              Stream.of(1, 2, 3, 4).map(NumberSetEntity.Added::new).toList());
    }
  }

  @Test
  void concurrentWritesAreStored() throws Exception {
    JournalSettings settings = newDatabase();
    try (NumberSetStore store = NumberSetStore.open(settings)) {
      CompletableFuture.allOf(
              IntStream.range(0, 20)
                  .mapToObj(i -> store.write("notebook-" + i % 5, i))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
    }

    try (NumberSetStore store = NumberSetStore.open(settings)) {
      for (int i = 0; i < 5; i++) {
        assertThat(store.read("notebook-" + i)).containsExactly(i, i + 5, i + 10, i + 15);
      }
    }
  }

  @Test
  void concurrentPreparationCreatesTheTablesOnce() throws Exception {
    JournalSettings settings = newDatabase();
    ExecutorService processes = Executors.newFixedThreadPool(PROCESSES);
    try {
      List<Future<?>> prepared = new ArrayList<>();
      for (int i = 0; i < PROCESSES; i++) {
        prepared.add(
            processes.submit(
                () -> {
                  JournalSchema.prepare(settings);
                  return null;
                }));
      }
      for (Future<?> each : prepared) {
        each.get();
      }
    } finally {
      processes.shutdown();
    }
    JournalSchema.prepare(settings);

    assertThat(count(settings, "journal_version")).isEqualTo(1);
  }

  @Test
  void newerSchemaVersionIsRejected() throws Exception {
    JournalSettings settings = newDatabase();
    JournalSchema.prepare(settings);
    execute(settings, "UPDATE journal_version SET version = 9");

    assertThatThrownBy(() -> JournalSchema.prepare(settings))
        .isInstanceOf(JournalException.class)
        .hasMessageStartingWith(settings + ": created by a newer Skew (schema version 9;");
  }

  static void execute(JournalSettings settings, String statement) throws SQLException {
    try (Connection connection = settings.connect();
        Statement sql = connection.createStatement()) {
      sql.execute(statement);
    }
  }

  private static int count(JournalSettings settings, String table) throws SQLException {
    try (Connection connection = settings.connect();
        Statement sql = connection.createStatement();
        ResultSet rows = sql.executeQuery("SELECT count(*) FROM " + table)) {
      rows.next();
      return rows.getInt(1);
    }
  }
}
