package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

class FileJournalTest extends JournalContract {

  /** SQLite raises a lower limit to the file's current size. */
  private static final Config NO_MORE_PAGES =
      ConfigFactory.parseString(
          "pekko-persistence-jdbc.shared-databases.slick.db.properties.max_page_count = 1");

  @TempDir Path directory = Path.of("");

  @Override
  JournalSettings newDatabase() {
    return JournalSettings.file(directory.resolve("new/with some name"));
  }

  @Test
  void unwritableJournalIsReported() throws IOException {
    // Unlike permissions, a directory in the file's place also stops root.
    Path file = Files.createDirectory(directory.resolve("journal.db"));

    assertThatThrownBy(() -> JournalSchema.prepare(JournalSettings.file(directory)))
        .isInstanceOf(JournalException.class)
        .hasMessage(file + ": not writable; choose a writable directory with --data");
  }

  @Test
  void foreignFileIsRejected() throws IOException {
    Path file = Files.writeString(directory.resolve("journal.db"), "Dear diary, ".repeat(100));

    assertThatThrownBy(() -> JournalSchema.prepare(JournalSettings.file(directory)))
        .isInstanceOf(JournalException.class)
        .hasMessage(
            file + ": not a SQLite database; move the file or use a different --data directory");
    assertThat(file).content().startsWith("Dear diary");
  }

  @Test
  @ExtendWith(SilentLog.class)
  void fullDiskLosesNoAcknowledgedWrite() throws Exception {
    JournalSettings settings = newDatabase();
    JournalSchema.prepare(settings);
    execute(settings, "CREATE TABLE ballast AS SELECT zeroblob(1000000)");
    Integer[] many = IntStream.range(0, 500).boxed().toArray(Integer[]::new);

    try (NumberSetStore store = NumberSetStore.open(settings, NO_MORE_PAGES)) {
      store.write("a", 1000).join();
      assertThat(store.tryWrite("a", many)).isFalse();
      assertThat(store.read("a")).containsExactly(1000);

      execute(settings, "DROP TABLE ballast");
      store.writeWithRetry("a", many);
      assertThat(store.read("a")).hasSize(501);
    }
  }

  @Test
  void belongsToOneServerAtATime(@TempDir Path directory) throws IOException, JournalException {
    JournalSettings journal = JournalSettings.file(directory);
    Closeable lock = journal.acquireExclusive();

    assertThatThrownBy(journal::acquireExclusive)
        .isInstanceOf(JournalException.class)
        .hasMessageContaining("in use by another server");
    lock.close();
    journal.acquireExclusive().close();
  }
}
