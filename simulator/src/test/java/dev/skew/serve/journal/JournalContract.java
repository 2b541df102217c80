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

/** What every journal does, whichever database it is in. */
abstract class JournalContract {

  private static final int PROCESSES = 8;

  /** A place where no journal has been. */
  abstract JournalSettings newPlace() throws Exception;

  @Test
  void whatWasAcknowledgedIsThereAfterARestart() throws Exception {
    JournalSettings settings = newPlace();
    try (Library library = Library.open(settings)) {
      library.write("a", 1).join();
      library.write("a", 2, 3).join();
      library.write("b", 4).join();
    }

    try (Library library = Library.open(settings)) {
      assertThat(library.read("a")).containsExactly(1, 2, 3);
      assertThat(library.read("b")).containsExactly(4);
    }
  }

  @Test
  void aSnapshotStandsForTheEventsBeforeIt() throws Exception {
    JournalSettings settings = newPlace();
    Integer[] numbers =
        IntStream.range(0, 2 * Notebook.EVENTS_PER_SNAPSHOT).boxed().toArray(Integer[]::new);
    try (Library library = Library.open(settings)) {
      library.write("a", numbers).join();
      library.awaitEventsDeleted();
    }
    assertThat(count(settings, "event_journal")).isLessThan(numbers.length);

    try (Library library = Library.open(settings)) {
      assertThat(library.read("a")).containsExactly(numbers);
    }
  }

  @Test
  void eventsAreFoundByTheirTag() throws Exception {
    try (Library library = Library.open(newPlace())) {
      library.write("a", 1, 2, 3).join();
      library.write("b", 4).join();

      assertThat(library.events())
          .containsExactlyElementsOf(Stream.of(1, 2, 3, 4).map(Notebook.Noted::new).toList());
    }
  }

  @Test
  void manyWriteAtOnce() throws Exception {
    JournalSettings settings = newPlace();
    try (Library library = Library.open(settings)) {
      CompletableFuture.allOf(
              IntStream.range(0, 20)
                  .mapToObj(i -> library.write("notebook-" + i % 5, i))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
    }

    try (Library library = Library.open(settings)) {
      for (int i = 0; i < 5; i++) {
        assertThat(library.read("notebook-" + i)).containsExactly(i, i + 5, i + 10, i + 15);
      }
    }
  }

  @Test
  void theTablesAreMadeOnceHoweverManyPrepareThem() throws Exception {
    JournalSettings settings = newPlace();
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
  void tablesOfANewerVersionAreLeftAlone() throws Exception {
    JournalSettings settings = newPlace();
    JournalSchema.prepare(settings);
    execute(settings, "UPDATE journal_version SET version = 7");

    assertThatThrownBy(() -> JournalSchema.prepare(settings))
        .isInstanceOf(JournalException.class)
        .hasMessageStartingWith(settings + ": created by a newer Skew (schema version 7;");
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
