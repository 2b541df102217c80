package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

class PostgresJournalIT extends JournalContract {

  /** More than the failures that open the circuit breaker of the journal. */
  private static final List<String> ENTITIES =
      IntStream.range(0, 12).mapToObj(i -> "notebook-" + i).toList();

  private static @Nullable PostgresServer started;
  private static int databases;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, InterruptedException {
    started = PostgresServer.startIn(directory);
  }

  @AfterAll
  static void stop() {
    if (started != null) {
      started.close();
    }
  }

  private static PostgresServer server() {
    return Objects.requireNonNull(started);
  }

  @Override
  JournalSettings newDatabase() throws Exception {
    databases++;
    String name = "journal" + databases;
    execute(server().database("postgres"), "CREATE DATABASE " + name);
    return server().database(name);
  }

  @Test
  @Tag("soak") // waits for the circuit breaker; JournalOutageIT covers a short outage
  @ExtendWith(SilentLog.class)
  void nothingAcknowledgedIsLostInAnOutage() throws Exception {
    JournalSettings settings = newDatabase();
    try (NumberSetStore store = NumberSetStore.open(settings)) {
      ENTITIES.forEach(each -> store.writeWithRetry(each, 1));
      server().crash();
      assertThat(ENTITIES.parallelStream().filter(each -> store.tryWrite(each, 2))).isEmpty();
      server().start();
      ENTITIES.forEach(each -> store.writeWithRetry(each, 3));

      assertThat(ENTITIES).allSatisfy(each -> assertThat(store.read(each)).contains(1, 3));
    }

    try (NumberSetStore store = NumberSetStore.open(settings)) {
      assertThat(ENTITIES).allSatisfy(each -> assertThat(store.read(each)).contains(1, 3));
    }
  }

  @Test
  void wrongPasswordIsReported() {
    assertThatThrownBy(
            () ->
                JournalSchema.prepare(
                    JournalSettings.postgres(server().url("postgres"), "skew", "wr0ng")))
        .isInstanceOf(JournalException.class)
        .hasMessage(
            "postgresql://%s/postgres: password authentication failed for user skew"
                .formatted(server().address()));
  }

  @Test
  void missingDatabaseIsReported() {
    assertThatThrownBy(() -> JournalSchema.prepare(server().database("nowhere")))
        .isInstanceOf(JournalException.class)
        .hasMessage(
            "postgresql://%s/nowhere: the database does not exist; create it first"
                .formatted(server().address()));
  }
}
